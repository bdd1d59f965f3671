import{$r as e,Cr as t,Jn as n,Tr as r,_r as i,_t as a,mt as o,vr as s,xr as c}from"./shared.js";import{r as l}from"./macros.js";import{a as u,i as d,n as f,r as p,t as m}from"./classPrivateFieldGet2.js";var h=6
;function g(e){if(!(e instanceof s))throw e;return e.code===`malformed_field`?r(a(e.message)):o(e.details)}
var _=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),l(e.effects)])
,v=new WeakMap
,y=new WeakSet
,b=class{constructor(t){u(this,y),d(this,v,void 0),this.entries=e(null),this.drafts=e(new Map),f(v,this,new i(`sessionStorage`,`holdfast.responses.${t}.`)),this.drafts.value=new Map(m(v,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(t=>t.name===e)}
keep(e,t){let n=new Map(this.drafts.value)
;t?n.set(e,t):n.delete(e),m(v,this).set(`drafts`,[...n]),this.drafts.value=n
}
async load(){let e=await n(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,n,r){for(let i=0
;;i+=1)try{await this.load();
let t=_(this.entry(e)?.wording??null)
;return t===_(r)||t===_(n)&&(await p(y,this,x).call(this,e,r),!0)}catch(e){if(!(e instanceof s&&(e.retryable||e.code===`version_conflict`))||i+1>=h)throw e;await t(c(i))
}}
}
;async function x(e,t){let{version:r,responses:i}=this.entries.value??{version:0,responses:[]}
,a={query:{name:e},header:{"If-Match":String(r)}}
,{version:o}=await(t?n(`PUT /v1/responses/entries`,{...a,body:t}):n(`DELETE /v1/responses/entries`,a))
,s=t?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:t}]:[]
;this.entries.value={version:o,responses:[...i.filter(t=>t.name!==e),...s]}
}
export{g as n,b as t};