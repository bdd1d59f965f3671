import{a as e,i,n,o,r,s,t}from"./chat.js";async function a(e){let{session:i,token:n}=e
,o=e.party?e:await t.call(`POST /v1/sessions/{session}/resume`,{path:{session:i},body:{token:n}})
;return{party:o.party,events:await c(o)}}
async function c(e,i=0){let{session:n,token:o}=e
,r=await t.call(`GET /v1/sessions/{session}/events`,{path:{session:n},token:o,query:{from:i,limit:500}})
;return r.more?[...r.events,...await c(e,r.next)]:r.events}
function l({previous:t,model:c}){let[l,u]=s(()=>{let i=o(null)
;return a(t).then(e=>i.value=e,console.error),[i,e(()=>i.value?.events??[])]},[t.session])
,d=new Map(u.value.flatMap(e=>e.type===`joined`?[[e.party.party,e.party]]:[]))
,f={...c,events:u,parties:e(()=>d),answers:e(()=>new Map),read:e(()=>0),party:(e=0)=>d.get(e),isMine:e=>e===l.value?.party}
,p=u.value.filter(({type:e})=>e===`message`)
;return i(`div`,{class:`log`,id:`earlier`,children:r(p,{model:f,describe:()=>null}).map(e=>i(n,{row:e,model:f,customer:`over`,whisper:void 0,author:void 0,original:void 0},e.key))})}
export{l as default};