import{Gr as e,Kr as t,Ur as n,Vn as r,Wr as i,Yr as a,b,dr as s,fr as c,gr as l,hr as u,mr as d,ri as f,ur as p,x,yn as h}from"./shared.js";import{C,G,H,O,Q as o,S,T,X,Y,_,at as E,et as D,g,it as k,nt as A,rt as j,st as M,tt as N,v}from"./words.js";var F=`password_hash`
,I=(e,t)=>e.section===t.section&&e.name===t.name
,L=({base:e,values:t})=>t?X(e??{},t):[]
,R=/^(is missing|the rule has no effect|requires `from`)/
;function z({key:e,message:t},{section:n,base:r,values:i}){if(n===`flow`)return!1;if(!e)return!r&&t.startsWith(`must have either`)&&!(i?.webhook&&i.mcp);let a=(n===`agent`&&e===`password`?F:e).split(`.`)
;return E(r,a)===void 0?R.test(t)||!r&&E(i,a.slice(0,1))===void 0:!1}
function B(e){let{section:t,name:n,base:r,values:i}=e
,a=n?{section:t,name:n}:{section:t}
;if(!i)return{...a,delete:!0};let b=n&&!r?{...a,create:!0}:a
;if(t===`flow`){let{toml:e,...t}=i
;return{...b,toml:String(e),...`steps`in t&&{set:t}}}for(let n
 of L(e)){let[e,r]=[k(n),E(i,n)]
;r===void 0?b.unset=[...b.unset??[],e]:t===`agent`&&e===`password_hash`?b.password=String(r):b.set={...b.set,[e]:r}
}return b}
function V(e,t){return{...e,values:M(e.values,t,E(e.base,t))}}
function P(e,t){let n=t.findIndex((n,r)=>(e=>e!==void 0&&!A(e))(E(e,t.slice(0,r+1))))
;return n<0?t:t.slice(0,n+1)}
function U(e,t){let n=e=>!N(e)&&!D(e)
;return L(e).filter(r=>{let i=E(e.values,r)
;return k(r)===`password_hash`?i!==void 0:H(G(t,r),i,n)}).reduce(V,e)}
var W=300
,m=e=>e instanceof s&&e.status===412
,K=class{constructor(e){this.entries=t([]),this.note=t(``),this.lostSecrets=t(!1),this.intervening=t(null),this.applying=t(`no`),this.applyProblem=t(null),this.applied=t(null),this.generation=t(0),this.lastCheck=t(null),this.baseVersion=i(()=>Math.min(...this.entries.value.map(({version:e})=>e))),this.edits=i(()=>this.entries.value.map(B)),this.input=i(()=>JSON.stringify([this.baseVersion.value,_.value,this.edits.value])),this.isChecked=i(()=>this.lastCheck.value?.input===this.input.value),this.hasConflicts=i(()=>this.entries.value.some(({conflicts:e})=>e.length>0)),this.hasSecrets=i(()=>this.entries.value.some(e=>U(e,S(e.section))!==e)),this.showsMissing=t(!1),this.errors=i(()=>{let{outcome:e,entries:t=[]}=this.lastCheck.value??{}
;return(e?.errors??[]).filter(e=>{let n=t[e.edit??-1]
;return this.showsMissing.value||T.value||!n||!z(e,n)})}),this.newKeys=new Map,this.isChecking=!1,this.isStopped=!1,this.store=new p(`sessionStorage`,`holdfast.admin.${e}.`);
let n=this.store.get(`draft`)
;this.entries.value=n?.entries??[],this.note.value=n?.note??``,this.lostSecrets.value=n?.hadSecrets??!1
}
start(){let t=e(()=>{let e=this.entries.value.map(e=>U(e,S(e.section)))
;v.value=e.some(({section:e,base:t})=>e===`unit`&&!t);
let t=this.lostSecrets.value&&e.length>0||this.hasSecrets.value
,n=e.filter(({base:e,values:t})=>!o(e,t))
;this.store.set(`draft`,{entries:n,note:this.note.value,hadSecrets:t})
})
,n=e(()=>{if(this.isChecked.value||this.applying.value!==`no`||!this.input.value)return;let e=setTimeout(()=>void this.validate(),W)
;return()=>clearTimeout(e)})
;return()=>{this.isStopped=!0,t(),n()
}}
find(e){return this.entries.value.find(t=>I(t,e))}
put({section:e,name:t,version:n,base:r},i){this.replace({...this.find({section:e,name:t})??{section:e,name:t,version:n,base:r,conflicts:[]},values:i})
}
revert(e,t){let n=this.find(e)
;n&&this.replace(V(n,t))
}
keepOwnValue(e,t){let n=this.find(e)
;n&&this.replace({...n,conflicts:n.conflicts.filter(e=>e!==t)})
}
discard(){n(()=>{this.setEntries([]),this.note.value=``,this.lostSecrets.value=!1
})
}
async generateKey(){let{key:e,key_sha256:t}=await r(`POST /v1/admin/keys/generate`,{})
;return this.newKeys.set(t,e),t}
async apply(){if(this.applying.peek()!==`no`)return;this.applying.value=`sending`,this.applyProblem.value=null;
let e={"If-Match":String(this.baseVersion.peek()),"Idempotency-Key":u()}
,t={edits:this.edits.peek(),note:this.note.peek().trim()||void 0}
,i=this.entries.peek().flatMap(({name:e,values:t})=>{let n=this.newKeys.get(String(t?.key_sha256))
;return n?[{name:e,key:n}]:[]})
;try{let a=await c(()=>r(`POST /v1/admin/config/changes`,{header:e,body:t,timeoutMs:g}),()=>this.applying.value=`retrying`)
;this.newKeys.clear(),n(()=>{this.discard(),this.applied.value={outcome:a,keys:i},this.generation.value+=1,O(a.version)
})
}catch(e){if(!(e instanceof s))throw e;this.lastCheck.value=null,this.applyProblem.value=e
}finally{this.applying.value=`no`
}}
replace(e){if(this.applying.peek()!==`no`)return;let t=this.entries.peek()
,r=t.some(t=>I(t,e))
;n(()=>{this.setEntries(r?t.map(t=>I(t,e)?e:t):[...t,e]),!r&&!e.base&&(this.showsMissing.value=!1),this.applied.value=null,this.applyProblem.value=null
})
}
setEntries(e){let t=({base:e,values:t},n)=>!o(E(e,n),E(t,n))
;this.entries.value=e.filter(e=>t(e,[])).map(e=>({...e,conflicts:e.conflicts.filter(n=>t(e,n))})),this.entries.peek().length>0||(this.showsMissing.value=!1,this.intervening.value=null,this.applyProblem.value=null,this.lastCheck.value=null)
}
async validate(){if(this.isChecking)return;this.isChecking=!0;
let e=()=>!this.isStopped&&this.entries.peek().length>0&&!this.isChecked.peek()
;for(let t=0
;e()&&this.applying.peek()===`no`;t+=1){let[e,n]=[this.input.peek(),this.entries.peek()]
;try{let r=await this.dryRun()
;r&&this.entries.peek().length>0?this.lastCheck.value={input:e,entries:n,outcome:r}:await l(d(t))
}catch(r){let i=r instanceof s?r:new s(0)
;i.retryable?await l(Math.max(i.retryAfterMs,d(t))):this.lastCheck.value={input:e,entries:n,problem:i}
}}this.isChecking=!1
}
async dryRun(){let e=this.baseVersion.peek()
;try{return await r(`POST /v1/admin/config/changes`,{query:{dry_run:!0},header:{"If-Match":String(e)},body:{edits:this.edits.peek()},timeoutMs:g})}catch(t){if(!m(t))throw t;await this.rebase(t.details,e)
}}
async rebase({version:e,changes:t,conflicts:r},i){O(e);
let a=await Promise.all(this.entries.peek().map(C))
,b=this.entries.peek().map(n=>{let i=a.find(e=>I(e,n))
,b=[...r,...t].filter(e=>e.secret&&I(e,n)).map(({key:e=``})=>e)
;return i?function(e,t,n){let r={...e,version:t.version,base:t.base}
;if(!e.values||e.base&&!t.base||e.section===`flow`){let i=!o(e.base,t.base)||n.length>0
;return{...r,conflicts:i?[[]]:e.conflicts}}let i=t.base??{}
,a=new Map(e.conflicts.map(e=>[k(e),e]))
;for(let r
 of L(e)){let b=P(t.base,r)
,[s,c,l]=[e.base,t.base,e.values].map(e=>E(e,b))
;!n.some(e=>j(e,k(b)))&&o(s,c)||o(c,l)||a.set(k(b),b),i=M(i,b,l)
}return{...r,values:Y(i),conflicts:[...a.values()]}}(n,{...i,version:Math.min(e,i.version)},b):n})
;n(()=>{e>i&&(this.intervening.value={version:e,changes:[...this.intervening.peek()?.changes??[],...t]}),this.setEntries(b)
})
}
}
,q=f(null)
;function J(){let e=a(q)
;if(!e)throw Error(`useDraft needs a DraftContext`);return e}
function w(e){let t=Object.fromEntries(Object.keys(x.peek()).map(e=>[e,``]))
;b({...t,...e},{step:!0})
}
function y({to:e,children:t,...n}){return h(`a`,{...n,href:typeof e==`string`?e:`?${new URLSearchParams(e)}`,onClick:t=>{typeof e==`string`||t.ctrlKey||t.metaKey||t.shiftKey||(t.preventDefault(),w(e))
},children:t})}
export{J as a,B as c,q as i,w as n,L as o,K as r,I as s,y as t};