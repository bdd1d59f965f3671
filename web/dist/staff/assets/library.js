import{Er as e,Or as t,Zn as n,_t as r,br as i,mt as a,ni as o,wr as s,xr as c}from"./shared.js";import{r as l}from"./macros.js";function u(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function d(e,t){u(e,t),t.add(e)
}
function f(e,t,n){u(e,t),t.set(e,n)
}
function p(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function m(e,t,n){return e.set(p(e,t),n),n}
function h(e,t){return e.get(p(e,t))}
var g=6
;function _(e){if(!(e instanceof c))throw e;return e.code===`malformed_field`?t(r(e.message)):a(e.details)}
var v=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),l(e.effects)])
,y=new WeakMap
,b=new WeakSet
,x=class{constructor(e){d(this,b),f(this,y,void 0),this.entries=o(null),this.drafts=o(new Map),m(y,this,new i(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(h(y,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),h(y,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await n(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(t,n,r){for(let i=0
;;i+=1)try{await this.load();
let e=v(this.entry(t)?.wording??null)
;return e===v(r)||e===v(n)&&(await p(b,this,S).call(this,t,r),!0)}catch(t){if(!(t instanceof c&&(t.retryable||t.code===`version_conflict`))||i+1>=g)throw t;await e(s(i))
}}
}
;async function S(e,t){let{version:r,responses:i}=this.entries.value??{version:0,responses:[]}
,a={query:{name:e},header:{"If-Match":String(r)}}
,{version:o}=await(t?n(`PUT /v1/responses/entries`,{...a,body:t}):n(`DELETE /v1/responses/entries`,a))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:o,responses:[...i.filter(t=>t.name!==e),...s]}
}
export{_ as n,x as t};