import{$r as e,C as t,Cr as n,En as r,Qr as i,S as a,Tr as o,Xn as s,br as c,ei as l,fi as u,ii as d,ti as f,wr as p,xr as m,yr as h}from"./shared.js";import{$ as g,J as _,Q as v,S as y,T as b,V as x,W as S,Y as C,_ as w,et as T,g as E,it as D,k as O,nt as k,ot as A,rt as j,tt as M,v as N,x as P}from"./words.js";var F=`password_hash`
,I=(e,t)=>e.section===t.section&&e.name===t.name
,L=({base:e,values:t})=>t?C(e??{},t):[]
,R=/^(is missing|the rule has no effect|requires `from`)/
;function z({key:e,message:t},{section:n,base:r,values:i}){if(!e||n===`flow`)return!1;let a=(n===`agent`&&e===`password`?F:e).split(`.`)
;return D(r,a)===void 0?R.test(t)||!r&&D(i,a.slice(0,1))===void 0:!1}
function B(e){let{section:t,name:n,base:r,values:i}=e
,a=n?{section:t,name:n}:{section:t}
;if(!i)return{...a,delete:!0};let o=n&&!r?{...a,create:!0}:a
;if(t===`flow`){let{toml:e,...t}=i
;return{...o,toml:String(e),...`steps`in t&&{set:t}}}for(let n
 of L(e)){let[e,r]=[j(n),D(i,n)]
;r===void 0?o.unset=[...o.unset??[],e]:t===`agent`&&e===`password_hash`?o.password=String(r):o.set={...o.set,[e]:r}
}return o}
function V(e,t){return{...e,values:A(e.values,t,D(e.base,t))}}
function H(e,t){let n=e=>e!==void 0&&!T(e)
,r=t.findIndex((r,i)=>n(D(e,t.slice(0,i+1))))
;return r<0?t:t.slice(0,r+1)}
function U(e,t,n){let r={...e,version:t.version,base:t.base}
;if(!e.values||e.base&&!t.base||e.section===`flow`){let i=!k(e.base,t.base)||n.length>0
;return{...r,conflicts:i?[[]]:e.conflicts}}let i=t.base??{}
,a=new Map(e.conflicts.map(e=>[j(e),e]))
;for(let r
 of L(e)){let o=H(t.base,r)
,[s,c,l]=[e.base,t.base,e.values].map(e=>D(e,o))
;!n.some(e=>M(e,j(o)))&&k(s,c)||k(c,l)||a.set(j(o),o),i=A(i,o,l)
}return{...r,values:_(i),conflicts:[...a.values()]}}
function W(e,t){let n=e=>!g(e)&&!v(e)
;return L(e).filter(r=>{let i=D(e.values,r)
;return j(r)===`password_hash`?i!==void 0:x(S(t,r),i,n)}).reduce(V,e)}
var G=300
,K=e=>e instanceof c&&e.status===412
,q=class{constructor(t){this.entries=f([]),this.note=f(``),this.lostSecrets=f(!1),this.intervening=f(null),this.applying=f(`no`),this.applyProblem=f(null),this.applied=f(null),this.generation=f(0),this.check=f(null),this.base=e(()=>Math.min(...this.entries.value.map(({version:e})=>e))),this.edits=e(()=>this.entries.value.map(B)),this.input=e(()=>JSON.stringify([this.base.value,w.value,this.edits.value])),this.isChecked=e(()=>this.check.value?.input===this.input.value),this.hasConflicts=e(()=>this.entries.value.some(({conflicts:e})=>e.length>0)),this.hasSecrets=e(()=>this.entries.value.some(e=>W(e,P(e.section))!==e)),this.showsMissing=f(!1),this.errors=e(()=>{let{outcome:e,entries:t=[]}=this.check.value??{}
;return(e?.errors??[]).filter(e=>{let n=t[e.edit??-1]
;return this.showsMissing.value||b.value||!n||!z(e,n)})}),this.newKeys=new Map,this.isChecking=!1,this.isStopped=!1,this.store=new h(`sessionStorage`,`holdfast.admin.${t}.`);
let n=this.store.get(`draft`)
;this.entries.value=n?.entries??[],this.note.value=n?.note??``,this.lostSecrets.value=n?.hadSecrets??!1
}
start(){let e=l(()=>{let e=this.entries.value.map(e=>W(e,P(e.section)))
;N.value=e.some(({section:e,base:t})=>e===`unit`&&!t);
let t=this.lostSecrets.value&&e.length>0||this.hasSecrets.value
,n=e.filter(({base:e,values:t})=>!k(e,t))
;this.store.set(`draft`,{entries:n,note:this.note.value,hadSecrets:t})
})
,t=l(()=>{if(this.isChecked.value||this.applying.value!==`no`||!this.input.value)return;let e=setTimeout(()=>void this.validate(),G)
;return()=>clearTimeout(e)})
;return()=>{this.isStopped=!0,e(),t()
}}
find(e){return this.entries.value.find(t=>I(t,e))}
put({section:e,name:t,version:n,base:r},i){this.replace({...this.find({section:e,name:t})??{section:e,name:t,version:n,base:r,conflicts:[]},values:i})
}
revert(e,t){let n=this.find(e)
;n&&this.replace(V(n,t))
}
keep(e,t){let n=this.find(e)
;n&&this.replace({...n,conflicts:n.conflicts.filter(e=>e!==t)})
}
discard(){i(()=>{this.setEntries([]),this.note.value=``,this.lostSecrets.value=!1
})
}
async generateKey(){let{key:e,key_sha256:t}=await s(`POST /v1/admin/keys/generate`,{})
;return this.newKeys.set(t,e),t}
async apply(){if(this.applying.peek()!==`no`)return;this.applying.value=`sending`,this.applyProblem.value=null;
let e={"If-Match":String(this.base.peek()),"Idempotency-Key":p()}
,t={edits:this.edits.peek(),note:this.note.peek().trim()||void 0}
,n=this.entries.peek().flatMap(({name:e,values:t})=>{let n=this.newKeys.get(String(t?.key_sha256))
;return n?[{name:e,key:n}]:[]})
;try{let r=await m(()=>s(`POST /v1/admin/config/changes`,{header:e,body:t,timeoutMs:E}),()=>this.applying.value=`retrying`)
;this.newKeys.clear(),i(()=>{this.discard(),this.applied.value={outcome:r,keys:n},this.generation.value+=1,O(r.version)
})
}catch(e){if(!(e instanceof c))throw e;this.check.value=null,this.applyProblem.value=e
}finally{this.applying.value=`no`
}}
replace(e){if(this.applying.peek()!==`no`)return;let t=this.entries.peek()
,n=t.some(t=>I(t,e))
;i(()=>{this.setEntries(n?t.map(t=>I(t,e)?e:t):[...t,e]),!n&&!e.base&&(this.showsMissing.value=!1),this.applied.value=null,this.applyProblem.value=null
})
}
setEntries(e){let t=({base:e,values:t},n)=>!k(D(e,n),D(t,n))
;this.entries.value=e.filter(e=>t(e,[])).map(e=>({...e,conflicts:e.conflicts.filter(n=>t(e,n))})),this.entries.peek().length>0||(this.showsMissing.value=!1,this.intervening.value=null,this.applyProblem.value=null,this.check.value=null)
}
async validate(){if(this.isChecking)return;this.isChecking=!0;
let e=()=>!this.isStopped&&this.entries.peek().length>0&&!this.isChecked.peek()
;for(let t=0
;e()&&this.applying.peek()===`no`;t+=1){let[e,r]=[this.input.peek(),this.entries.peek()]
;try{let i=await this.dryRun()
;i&&this.entries.peek().length>0?this.check.value={input:e,entries:r,outcome:i}:await o(n(t))
}catch(i){let a=i instanceof c?i:new c(0)
;a.retryable?await o(Math.max(a.retryAfterMs,n(t))):this.check.value={input:e,entries:r,problem:a}
}}this.isChecking=!1
}
async dryRun(){let e=this.base.peek()
;try{return await s(`POST /v1/admin/config/changes`,{query:{dry_run:!0},header:{"If-Match":String(e)},body:{edits:this.edits.peek()},timeoutMs:E})}catch(t){if(!K(t))throw t;await this.rebase(t.details,e)
}}
async rebase({version:e,changes:t,conflicts:n},r){O(e);
let a=await Promise.all(this.entries.peek().map(y))
,o=this.entries.peek().map(r=>{let i=a.find(e=>I(e,r))
,o=[...n,...t].filter(e=>e.secret&&I(e,r)).map(({key:e=``})=>e)
;return i?U(r,{...i,version:Math.min(e,i.version)},o):r})
;i(()=>{e>r&&(this.intervening.value={version:e,changes:[...this.intervening.peek()?.changes??[],...t]}),this.setEntries(o)
})
}
}
,J=u(null)
;function Y(){let e=d(J)
;if(!e)throw Error(`useDraft needs a DraftContext`);return e}
function X(e){let n=Object.fromEntries(Object.keys(t.peek()).map(e=>[e,``]))
;a({...n,...e},{step:!0})
}
function Z({to:e,children:t,...n}){return r(`a`,{...n,href:typeof e==`string`?e:`?${new URLSearchParams(e)}`,onClick:t=>{typeof e==`string`||t.ctrlKey||t.metaKey||t.shiftKey||(t.preventDefault(),X(e))
},children:t})}
export{Y as a,B as c,J as i,X as n,I as o,q as r,L as s,Z as t};