function e(t){"@babel/helpers - typeof";
return e=typeof Symbol==`function`&&typeof Symbol.iterator==`symbol`?function(e){return typeof e}:function(e){return e&&typeof Symbol==`function`&&e.constructor===Symbol&&e!==Symbol.prototype?`symbol`:typeof e},e(t)}
function t(t,n,r){return(n=(function(t){var n=(function(t,n){if(e(t)!=`object`||!t)return t;var r
;if(typeof Symbol<`u`&&(r=t[Symbol.toPrimitive])!==void 0){var i=r.call(t,n)
;if(e(i)!=`object`)return i;throw TypeError(`@@toPrimitive must return a primitive value.`)}return String(t)})(t,`string`)
;return e(n)==`symbol`?n:n+``})(n))in t?Object.defineProperty(t,n,{value:r,enumerable:!0,configurable:!0,writable:!0}):t[n]=r,t}
export{t};