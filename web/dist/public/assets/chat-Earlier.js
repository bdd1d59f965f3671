import{C as e,a,m as n,o,t,w as i,x as r}from"./chat.js";async function s(e){let{session:a,token:n}=e
,o=e.party?e:await t.call(`POST /v1/sessions/{session}/resume`,{path:{session:a},body:{token:n}})
;return{party:o.party,events:await c(o)}}
async function c(e,a=0){let{session:n,token:o}=e
,i=await t.call(`GET /v1/sessions/{session}/events`,{path:{session:n},token:o,query:{from:a,limit:500}})
;return i.more?[...i.events,...await c(e,i.next)]:i.events}
function l({previous:t,model:c}){let[l,u]=i(()=>{let a=e(null)
;return s(t).then(e=>a.value=e,console.error),[a,r(()=>a.value?.events??[])]},[t.session])
,d=new Map(u.value.flatMap(e=>e.type===`joined`?[[e.party.party,e.party]]:[]))
,f={...c,events:u,parties:r(()=>d),answers:r(()=>new Map),read:r(()=>0),party:(e=0)=>d.get(e),isMine:e=>e===l.value?.party}
,p=u.value.filter(({type:e})=>e===`message`)
;return n(`div`,{class:`log`,id:`earlier`,children:o(p,{model:f,describe:()=>null}).map(e=>n(a,{row:e,model:f,customer:`over`,whisper:void 0,author:void 0,original:void 0},e.key))})}
export{l as default};