import{Cr as e,Dr as t,Tr as n,Xn as r,_t as i,br as a,mt as o,ti as s,yr as c}from"./shared.js";import{r as l}from"./macros.js";function u(e,t){if(t.has(e))throw TypeError(`Cannot initialize the same private elements twice on an object`)}
function d(e,t){u(e,t),t.add(e)
}
function f(e,t,n){u(e,t),t.set(e,n)
}
function p(e,t,n){if(typeof e==`function`?e===t:e.has(t))return arguments.length<3?t:n;throw TypeError(`Private element is not present on this object`)}
function m(e,t,n){return e.set(p(e,t),n),n}
function h(e,t){return e.get(p(e,t))}
var g=6
;function _(e){if(!(e instanceof a))throw e;return e.code===`malformed_field`?t(i(e.message)):o(e.details)}
var v=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),l(e.effects)])
,y=new WeakMap
,b=new WeakSet
,x=class{constructor(e){d(this,b),f(this,y,void 0),this.entries=s(null),this.drafts=s(new Map),m(y,this,new c(`sessionStorage`,`holdfast.responses.${e}.`)),this.drafts.value=new Map(h(y,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),h(y,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await r(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(t,r,i){for(let o=0
;;o+=1)try{await this.load();
let e=v(this.entry(t)?.wording??null)
;return e===v(i)||e===v(r)&&(await p(b,this,S).call(this,t,i),!0)}catch(t){if(!(t instanceof a&&(t.retryable||t.code===`version_conflict`))||o+1>=g)throw t;await n(e(o))
}}
}
;async function S(e,t){let{version:n,responses:i}=this.entries.value??{version:0,responses:[]}
,a={query:{name:e},header:{"If-Match":String(n)}}
,{version:o}=await(t?r(`PUT /v1/responses/entries`,{...a,body:t}):r(`DELETE /v1/responses/entries`,a))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:o,responses:[...i.filter(t=>t.name!==e),...s]}
}
export{_ as n,x as t};