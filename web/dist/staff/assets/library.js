import{$r as e,Cr as m,Jn as f,Tr as l,_r as d,_t as u,mt as o,vr as s,xr as c}from"./shared.js";import{r}from"./macros.js";import{a,i,n,r as p,t}from"./classPrivateFieldGet2.js";var h=6
;function g(e){if(!(e instanceof s))throw e;return e.code===`malformed_field`?l(u(e.message)):o(e.details)}
var _=e=>JSON.stringify(e&&[e.shortcut,e.category,e.units,Object.entries(e.text).sort(),r(e.effects)])
,v=new WeakMap
,y=new WeakSet
,b=class{constructor(m){a(this,y),i(this,v,void 0),this.entries=e(null),this.drafts=e(new Map),n(v,this,new d(`sessionStorage`,`holdfast.responses.${m}.`)),this.drafts.value=new Map(t(v,this).get(`drafts`))
}
entry(e){return this.entries.value?.responses.find(m=>m.name===e)}
keep(e,m){let f=new Map(this.drafts.value)
;m?f.set(e,m):f.delete(e),t(v,this).set(`drafts`,[...f]),this.drafts.value=f
}
async load(){let e=await f(`GET /v1/responses/entries`,{})
;e.version>=(this.entries.value?.version??0)&&(this.entries.value=e)
}
async change(e,f,l){for(let d=0
;;d+=1)try{await this.load();
let m=_(this.entry(e)?.wording??null)
;return m===_(l)||m===_(f)&&(await p(y,this,x).call(this,e,l),!0)}catch(e){if(!(e instanceof s&&(e.retryable||e.code===`version_conflict`))||d+1>=h)throw e;await m(c(d))
}}
}
;async function x(e,m){let{version:l,responses:d}=this.entries.value??{version:0,responses:[]}
,u={query:{name:e},header:{"If-Match":String(l)}}
,{version:o}=await(m?f(`PUT /v1/responses/entries`,{...u,body:m}):f(`DELETE /v1/responses/entries`,u))
,s=m?[{name:e,has_content:!1,file:null,editable:!0,...this.entry(e),wording:m}]:[]
;this.entries.value={version:o,responses:[...d.filter(m=>m.name!==e),...s]}
}
export{g as n,b as t};