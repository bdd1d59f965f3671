import{Ct as e,Ht as t,Jn as n,Zr as r,_t as i,ft as a,gr as o,gt as s,nr as c,ut as l,wn as u,wt as d}from"./shared.js";import{C as f,k as p}from"./work.js";function m({desk:i,one:c}){let{session:d}=c
,{busy:m,error:g,run:_}=l(e=>e.code===`session_open`?p(`followUp.session_open`):a(e))
,v=r(o())
,y=async()=>{let e={"Idempotency-Key":v.current}
,t=await n(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;i.showAssigned(t.session,d)
}
;return u(`div`,{class:`after-close row`,children:[u(s,{text:g.value}),u(e,{bare:!0,small:!0,icon:t,onClick:()=>c.dialog.value=`note`,children:f(`note.add`)}),!i.only&&!c.facts.value.mergedInto&&u(e,{bare:!0,small:!0,disabled:m.value,onClick:()=>void _(y),children:f(`reopen.silently`)}),c.dialog.value===`note`&&u(h,{one:c,onClose:()=>c.dialog.value=null})]})}
function h({one:e,onClose:t}){let{busy:n,error:r,run:a}=l()
,s=e.draft(`staff`)
,p=async()=>{let n={id:o(),text:s.value.trim()}
;await c(`POST /v1/sessions/{session}/notes`,{path:{session:e.session},body:n}),s.value=``,await e.readLateEvents(),t()
}
;return u(i,{title:f(`note.add`),action:f(`note.add`),disabled:n.value||!s.value.trim(),error:r.value,onSubmit:()=>void a(p),onClose:t,children:u(d,{label:f(`note.text`),lines:4,dir:`auto`,value:s.value,onInput:({currentTarget:e})=>s.value=e.value})})}
export{m as AfterClose};