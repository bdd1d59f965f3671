import{a as e,i as t,n,o as r,r as i,s as a,t as o}from"./chat.js";async function s(e){let{session:t,token:n}=e
,r=e.party?e:await o.call(`POST /v1/sessions/{session}/resume`,{path:{session:t},body:{token:n}})
;return{party:r.party,events:await c(r)}}
async function c(e,t=0){let{session:n,token:r}=e
,i=await o.call(`GET /v1/sessions/{session}/events`,{path:{session:n},token:r,query:{from:t,limit:500}})
;return i.more?[...i.events,...await c(e,i.next)]:i.events}
function l({previous:o,model:c}){let[l,u]=a(()=>{let t=r(null)
;return s(o).then(e=>t.value=e,console.error),[t,e(()=>t.value?.events??[])]},[o.session])
,d=new Map(u.value.flatMap(e=>e.type===`joined`?[[e.party.party,e.party]]:[]))
,f={...c,events:u,parties:e(()=>d),answers:e(()=>new Map),read:e(()=>0),party:(e=0)=>d.get(e),isMine:e=>e===l.value?.party}
,p=u.value.filter(({type:e})=>e===`message`)
;return t(`div`,{class:`log`,id:`earlier`,children:i(p,{model:f,describe:()=>null}).map(e=>t(n,{row:e,model:f,customer:`over`,whisper:void 0,author:void 0,original:void 0},e.key))})}
export{l as default};