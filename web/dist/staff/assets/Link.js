import{$r as e,C as t,En as n,Er as r,S as i,Sr as a,Tr as o,Zn as s,ai as c,br as l,ei as u,ni as d,pi as f,ti as p,wr as m,xr as h}from"./shared.js";import{$ as g,G as _,H as v,S as y,T as b,X as x,Y as S,_ as C,at as w,et as T,g as E,it as D,k as O,nt as k,rt as A,st as j,tt as M,v as N,x as P}from"./words.js";var F=`password_hash`
,I=(e,t)=>e.section===t.section&&e.name===t.name
,L=({base:e,values:t})=>t?x(e??{},t):[]
,R=/^(is missing|the rule has no effect|requires `from`)/
;function z({key:e,message:t},{section:n,base:r,values:i}){if(!e||n===`flow`)return!1;let a=(n===`agent`&&e===`password`?F:e).split(`.`)
;return w(r,a)===void 0?R.test(t)||!r&&w(i,a.slice(0,1))===void 0:!1}
function B(e){let{section:t,name:n,base:r,values:i}=e
,a=n?{section:t,name:n}:{section:t}
;if(!i)return{...a,delete:!0};let o=n&&!r?{...a,create:!0}:a
;if(t===`flow`){let{toml:e,...t}=i
;return{...o,toml:String(e),...`steps`in t&&{set:t}}}for(let n
 of L(e)){let[e,r]=[D(n),w(i,n)]
;r===void 0?o.unset=[...o.unset??[],e]:t===`agent`&&e===`password_hash`?o.password=String(r):o.set={...o.set,[e]:r}
}return o}
function V(e,t){return{...e,values:j(e.values,t,w(e.base,t))}}
function H(e,t){let n=e=>e!==void 0&&!M(e)
,r=t.findIndex((r,i)=>n(w(e,t.slice(0,i+1))))
;return r<0?t:t.slice(0,r+1)}
function U(e,t,n){let r={...e,version:t.version,base:t.base}
;if(!e.values||e.base&&!t.base||e.section===`flow`){let i=!A(e.base,t.base)||n.length>0
;return{...r,conflicts:i?[[]]:e.conflicts}}let i=t.base??{}
,a=new Map(e.conflicts.map(e=>[D(e),e]))
;for(let r
 of L(e)){let o=H(t.base,r)
,[s,c,l]=[e.base,t.base,e.values].map(e=>w(e,o))
;!n.some(e=>k(e,D(o)))&&A(s,c)||A(c,l)||a.set(D(o),o),i=j(i,o,l)
}return{...r,values:S(i),conflicts:[...a.values()]}}
function W(e,t){let n=e=>!T(e)&&!g(e)
;return L(e).filter(r=>{let i=w(e.values,r)
;return D(r)===`password_hash`?i!==void 0:v(_(t,r),i,n)}).reduce(V,e)}
var G=300
,K=e=>e instanceof h&&e.status===412
,q=class{constructor(e){this.entries=d([]),this.note=d(``),this.lostSecrets=d(!1),this.intervening=d(null),this.applying=d(`no`),this.applyProblem=d(null),this.applied=d(null),this.generation=d(0),this.check=d(null),this.base=u(()=>Math.min(...this.entries.value.map(({version:e})=>e))),this.edits=u(()=>this.entries.value.map(B)),this.input=u(()=>JSON.stringify([this.base.value,C.value,this.edits.value])),this.isChecked=u(()=>this.check.value?.input===this.input.value),this.hasConflicts=u(()=>this.entries.value.some(({conflicts:e})=>e.length>0)),this.hasSecrets=u(()=>this.entries.value.some(e=>W(e,P(e.section))!==e)),this.showsMissing=d(!1),this.errors=u(()=>{let{outcome:e,entries:t=[]}=this.check.value??{}
;return(e?.errors??[]).filter(e=>{let n=t[e.edit??-1]
;return this.showsMissing.value||b.value||!n||!z(e,n)})}),this.newKeys=new Map,this.isChecking=!1,this.isStopped=!1,this.store=new l(`sessionStorage`,`holdfast.admin.${e}.`);
let t=this.store.get(`draft`)
;this.entries.value=t?.entries??[],this.note.value=t?.note??``,this.lostSecrets.value=t?.hadSecrets??!1
}
start(){let e=p(()=>{let e=this.entries.value.map(e=>W(e,P(e.section)))
;N.value=e.some(({section:e,base:t})=>e===`unit`&&!t);
let t=this.lostSecrets.value&&e.length>0||this.hasSecrets.value
,n=e.filter(({base:e,values:t})=>!A(e,t))
;this.store.set(`draft`,{entries:n,note:this.note.value,hadSecrets:t})
})
,t=p(()=>{if(this.isChecked.value||this.applying.value!==`no`||!this.input.value)return;let e=setTimeout(()=>void this.validate(),G)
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
discard(){e(()=>{this.setEntries([]),this.note.value=``,this.lostSecrets.value=!1
})
}
async generateKey(){let{key:e,key_sha256:t}=await s(`POST /v1/admin/keys/generate`,{})
;return this.newKeys.set(t,e),t}
async apply(){if(this.applying.peek()!==`no`)return;this.applying.value=`sending`,this.applyProblem.value=null;
let t={"If-Match":String(this.base.peek()),"Idempotency-Key":o()}
,n={edits:this.edits.peek(),note:this.note.peek().trim()||void 0}
,r=this.entries.peek().flatMap(({name:e,values:t})=>{let n=this.newKeys.get(String(t?.key_sha256))
;return n?[{name:e,key:n}]:[]})
;try{let i=await a(()=>s(`POST /v1/admin/config/changes`,{header:t,body:n,timeoutMs:E}),()=>this.applying.value=`retrying`)
;this.newKeys.clear(),e(()=>{this.discard(),this.applied.value={outcome:i,keys:r},this.generation.value+=1,O(i.version)
})
}catch(e){if(!(e instanceof h))throw e;this.check.value=null,this.applyProblem.value=e
}finally{this.applying.value=`no`
}}
replace(t){if(this.applying.peek()!==`no`)return;let n=this.entries.peek()
,r=n.some(e=>I(e,t))
;e(()=>{this.setEntries(r?n.map(e=>I(e,t)?t:e):[...n,t]),!r&&!t.base&&(this.showsMissing.value=!1),this.applied.value=null,this.applyProblem.value=null
})
}
setEntries(e){let t=({base:e,values:t},n)=>!A(w(e,n),w(t,n))
;this.entries.value=e.filter(e=>t(e,[])).map(e=>({...e,conflicts:e.conflicts.filter(n=>t(e,n))})),this.entries.peek().length>0||(this.showsMissing.value=!1,this.intervening.value=null,this.applyProblem.value=null,this.check.value=null)
}
async validate(){if(this.isChecking)return;this.isChecking=!0;
let e=()=>!this.isStopped&&this.entries.peek().length>0&&!this.isChecked.peek()
;for(let t=0
;e()&&this.applying.peek()===`no`;t+=1){let[e,n]=[this.input.peek(),this.entries.peek()]
;try{let i=await this.dryRun()
;i&&this.entries.peek().length>0?this.check.value={input:e,entries:n,outcome:i}:await r(m(t))
}catch(i){let a=i instanceof h?i:new h(0)
;a.retryable?await r(Math.max(a.retryAfterMs,m(t))):this.check.value={input:e,entries:n,problem:a}
}}this.isChecking=!1
}
async dryRun(){let e=this.base.peek()
;try{return await s(`POST /v1/admin/config/changes`,{query:{dry_run:!0},header:{"If-Match":String(e)},body:{edits:this.edits.peek()},timeoutMs:E})}catch(t){if(!K(t))throw t;await this.rebase(t.details,e)
}}
async rebase({version:t,changes:n,conflicts:r},i){O(t);
let a=await Promise.all(this.entries.peek().map(y))
,o=this.entries.peek().map(e=>{let i=a.find(t=>I(t,e))
,o=[...r,...n].filter(t=>t.secret&&I(t,e)).map(({key:e=``})=>e)
;return i?U(e,{...i,version:Math.min(t,i.version)},o):e})
;e(()=>{t>i&&(this.intervening.value={version:t,changes:[...this.intervening.peek()?.changes??[],...n]}),this.setEntries(o)
})
}
}
,J=f(null)
;function Y(){let e=c(J)
;if(!e)throw Error(`useDraft needs a DraftContext`);return e}
function X(e){let n=Object.fromEntries(Object.keys(t.peek()).map(e=>[e,``]))
;i({...n,...e},{step:!0})
}
function Z({to:e,children:t,...r}){return n(`a`,{...r,href:typeof e==`string`?e:`?${new URLSearchParams(e)}`,onClick:t=>{typeof e==`string`||t.ctrlKey||t.metaKey||t.shiftKey||(t.preventDefault(),X(e))
},children:t})}
export{Y as a,B as c,J as i,X as n,I as o,q as r,L as s,Z as t};