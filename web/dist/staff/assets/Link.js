import{$r as e,C as t,Cr as n,En as r,Jn as i,Qr as a,S,Sr as s,Xr as c,Zr as l,_r as u,ni as d,ui as f,vr as p,xr as m,yr as h}from"./shared.js";import{$ as O,A,C,E,G,H,S as o,X,Y,_,at as y,et as D,g,it as k,nt as T,rt as j,st as M,tt as N,v}from"./words.js";var F=`password_hash`
,I=(e,t)=>e.section===t.section&&e.name===t.name
,L=({base:e,values:t})=>t?X(e??{},t):[]
,R=/^(is missing|the rule has no effect|requires `from`)/
;function z({key:e,message:t},{section:n,base:r,values:i}){if(n===`flow`)return!1;if(!e)return!r&&t.startsWith(`must have either`)&&!(i?.webhook&&i.mcp);let a=(n===`agent`&&e===`password`?F:e).split(`.`)
;return y(r,a)===void 0?R.test(t)||!r&&y(i,a.slice(0,1))===void 0:!1}
function B(e){let{section:t,name:n,base:r,values:i}=e
,a=n?{section:t,name:n}:{section:t}
;if(!i)return{...a,delete:!0};let S=n&&!r?{...a,create:!0}:a
;if(t===`flow`){let{toml:e,...t}=i
;return{...S,toml:String(e),...`steps`in t&&{set:t}}}for(let n
 of L(e)){let[e,r]=[k(n),y(i,n)]
;r===void 0?S.unset=[...S.unset??[],e]:t===`agent`&&e===`password_hash`?S.password=String(r):S.set={...S.set,[e]:r}
}return S}
function V(e,t){return{...e,values:M(e.values,t,y(e.base,t))}}
function x(e,t){let n=t.findIndex((n,r)=>(e=>e!==void 0&&!N(e))(y(e,t.slice(0,r+1))))
;return n<0?t:t.slice(0,n+1)}
function U(e,t){let n=e=>!D(e)&&!O(e)
;return L(e).filter(r=>{let i=y(e.values,r)
;return k(r)===`password_hash`?i!==void 0:H(G(t,r),i,n)}).reduce(V,e)}
var W=300
,b=e=>e instanceof p&&e.status===412
,K=class{constructor(t){this.entries=e([]),this.note=e(``),this.lostSecrets=e(!1),this.intervening=e(null),this.applying=e(`no`),this.applyProblem=e(null),this.applied=e(null),this.generation=e(0),this.check=e(null),this.base=l(()=>Math.min(...this.entries.value.map(({version:e})=>e))),this.edits=l(()=>this.entries.value.map(B)),this.input=l(()=>JSON.stringify([this.base.value,_.value,this.edits.value])),this.isChecked=l(()=>this.check.value?.input===this.input.value),this.hasConflicts=l(()=>this.entries.value.some(({conflicts:e})=>e.length>0)),this.hasSecrets=l(()=>this.entries.value.some(e=>U(e,o(e.section))!==e)),this.showsMissing=e(!1),this.errors=l(()=>{let{outcome:e,entries:t=[]}=this.check.value??{}
;return(e?.errors??[]).filter(e=>{let n=t[e.edit??-1]
;return this.showsMissing.value||E.value||!n||!z(e,n)})}),this.newKeys=new Map,this.isChecking=!1,this.isStopped=!1,this.store=new u(`sessionStorage`,`holdfast.admin.${t}.`);
let n=this.store.get(`draft`)
;this.entries.value=n?.entries??[],this.note.value=n?.note??``,this.lostSecrets.value=n?.hadSecrets??!1
}
start(){let e=a(()=>{let e=this.entries.value.map(e=>U(e,o(e.section)))
;v.value=e.some(({section:e,base:t})=>e===`unit`&&!t);
let t=this.lostSecrets.value&&e.length>0||this.hasSecrets.value
,n=e.filter(({base:e,values:t})=>!j(e,t))
;this.store.set(`draft`,{entries:n,note:this.note.value,hadSecrets:t})
})
,t=a(()=>{if(this.isChecked.value||this.applying.value!==`no`||!this.input.value)return;let e=setTimeout(()=>void this.validate(),W)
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
discard(){c(()=>{this.setEntries([]),this.note.value=``,this.lostSecrets.value=!1
})
}
async generateKey(){let{key:e,key_sha256:t}=await i(`POST /v1/admin/keys/generate`,{})
;return this.newKeys.set(t,e),t}
async apply(){if(this.applying.peek()!==`no`)return;this.applying.value=`sending`,this.applyProblem.value=null;
let e={"If-Match":String(this.base.peek()),"Idempotency-Key":s()}
,t={edits:this.edits.peek(),note:this.note.peek().trim()||void 0}
,n=this.entries.peek().flatMap(({name:e,values:t})=>{let n=this.newKeys.get(String(t?.key_sha256))
;return n?[{name:e,key:n}]:[]})
;try{let r=await h(()=>i(`POST /v1/admin/config/changes`,{header:e,body:t,timeoutMs:g}),()=>this.applying.value=`retrying`)
;this.newKeys.clear(),c(()=>{this.discard(),this.applied.value={outcome:r,keys:n},this.generation.value+=1,A(r.version)
})
}catch(e){if(!(e instanceof p))throw e;this.check.value=null,this.applyProblem.value=e
}finally{this.applying.value=`no`
}}
replace(e){if(this.applying.peek()!==`no`)return;let t=this.entries.peek()
,n=t.some(t=>I(t,e))
;c(()=>{this.setEntries(n?t.map(t=>I(t,e)?e:t):[...t,e]),!n&&!e.base&&(this.showsMissing.value=!1),this.applied.value=null,this.applyProblem.value=null
})
}
setEntries(e){let t=({base:e,values:t},n)=>!j(y(e,n),y(t,n))
;this.entries.value=e.filter(e=>t(e,[])).map(e=>({...e,conflicts:e.conflicts.filter(n=>t(e,n))})),this.entries.peek().length>0||(this.showsMissing.value=!1,this.intervening.value=null,this.applyProblem.value=null,this.check.value=null)
}
async validate(){if(this.isChecking)return;this.isChecking=!0;
let e=()=>!this.isStopped&&this.entries.peek().length>0&&!this.isChecked.peek()
;for(let t=0
;e()&&this.applying.peek()===`no`;t+=1){let[e,r]=[this.input.peek(),this.entries.peek()]
;try{let i=await this.dryRun()
;i&&this.entries.peek().length>0?this.check.value={input:e,entries:r,outcome:i}:await n(m(t))
}catch(i){let a=i instanceof p?i:new p(0)
;a.retryable?await n(Math.max(a.retryAfterMs,m(t))):this.check.value={input:e,entries:r,problem:a}
}}this.isChecking=!1
}
async dryRun(){let e=this.base.peek()
;try{return await i(`POST /v1/admin/config/changes`,{query:{dry_run:!0},header:{"If-Match":String(e)},body:{edits:this.edits.peek()},timeoutMs:g})}catch(t){if(!b(t))throw t;await this.rebase(t.details,e)
}}
async rebase({version:e,changes:t,conflicts:n},r){A(e);
let i=await Promise.all(this.entries.peek().map(C))
,a=this.entries.peek().map(r=>{let a=i.find(e=>I(e,r))
,S=[...n,...t].filter(e=>e.secret&&I(e,r)).map(({key:e=``})=>e)
;return a?function(e,t,n){let r={...e,version:t.version,base:t.base}
;if(!e.values||e.base&&!t.base||e.section===`flow`){let i=!j(e.base,t.base)||n.length>0
;return{...r,conflicts:i?[[]]:e.conflicts}}let i=t.base??{}
,a=new Map(e.conflicts.map(e=>[k(e),e]))
;for(let r
 of L(e)){let S=x(t.base,r)
,[s,c,l]=[e.base,t.base,e.values].map(e=>y(e,S))
;!n.some(e=>T(e,k(S)))&&j(s,c)||j(c,l)||a.set(k(S),S),i=M(i,S,l)
}return{...r,values:Y(i),conflicts:[...a.values()]}}(r,{...a,version:Math.min(e,a.version)},S):r})
;c(()=>{e>r&&(this.intervening.value={version:e,changes:[...this.intervening.peek()?.changes??[],...t]}),this.setEntries(a)
})
}
}
,q=f(null)
;function J(){let e=d(q)
;if(!e)throw Error(`useDraft needs a DraftContext`);return e}
function w(e){let n=Object.fromEntries(Object.keys(t.peek()).map(e=>[e,``]))
;S({...n,...e},{step:!0})
}
function P({to:e,children:t,...n}){return r(`a`,{...n,href:typeof e==`string`?e:`?${new URLSearchParams(e)}`,onClick:t=>{typeof e==`string`||t.ctrlKey||t.metaKey||t.shiftKey||(t.preventDefault(),w(e))
},children:t})}
export{J as a,B as c,q as i,w as n,I as o,K as r,L as s,P as t};