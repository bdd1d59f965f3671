import{a as e,i as t,n,o as r,r as i,s as a,t as o}from"./chat.js";async function s(e,t=0){let{session:n,token:r}=e
,i=await o.call(`GET /v1/sessions/{session}/events`,{path:{session:n},token:r,query:{from:t,limit:500}})
;return i.more?[...i.events,...await s(e,i.next)]:i.events}
function c({previous:o,model:c}){let l=a(()=>{let e=r([])
;return s(o).then(t=>e.value=t,console.error),e},[o.session])
,u=new Map(l.value.flatMap(e=>e.type===`joined`?[[e.party.party,e.party]]:[]))
,d={...c,events:l,parties:e(()=>u),answers:e(()=>new Map),read:e(()=>0),party:(e=0)=>u.get(e),isMine:e=>e===o.party}
,f=l.value.filter(({type:e})=>e===`message`)
;return t(`div`,{class:`log`,id:`earlier`,children:i(f,{model:d,describe:()=>null}).map(e=>t(n,{row:e,model:d,customer:`over`,whisper:void 0,author:void 0,original:void 0},e.key))})}
export{c as default};