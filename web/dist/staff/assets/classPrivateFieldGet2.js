function e(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function t(t,n){e(t,n),n.add(t)
}
function n(t,n,r){e(t,n),n.set(t,r)
}
function r(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function i(e,t,n){return e.set(r(e,t),n),n}
function a(e,t){return e.get(r(e,t))}
export{t as a,n as i,i as n,r,a as t};