import{En as e,Et as t,Tr as n,Tt as r,Wt as i,Zn as a,ar as o,ft as s,mt as c,oi as l,vt as u,yt as d}from"./shared.js";import{V as f,q as p}from"./work.js";function m({desk:t,one:o}){let{session:d}=o
,{busy:m,error:g,run:_}=s(e=>e.code===`session_open`?p(`followUp.session_open`):c(e))
,v=l(n())
,y=async()=>{let e={"Idempotency-Key":v.current}
,n=await a(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;t.showAssigned(n.session,d)
}
;return e(`div`,{class:`after-close row`,children:[e(u,{text:g.value}),e(r,{bare:!0,small:!0,icon:i,onClick:()=>o.dialog.value=`note`,children:f(`note.add`)}),!t.only&&!o.facts.value.mergedInto&&e(r,{bare:!0,small:!0,disabled:m.value,onClick:()=>void _(y),children:f(`reopen.silently`)}),o.dialog.value===`note`&&e(h,{one:o,onClose:()=>o.dialog.value=null})]})}
function h({one:r,onClose:i}){let{busy:a,error:c,run:l}=s()
,u=r.draft(`staff`)
,p=async()=>{let e={id:n(),text:u.value.trim()}
;await o(`POST /v1/sessions/{session}/notes`,{path:{session:r.session},body:e}),u.value=``,await r.readLateEvents(),i()
}
;return e(d,{title:f(`note.add`),action:f(`note.add`),disabled:a.value||!u.value.trim(),error:c.value,onSubmit:()=>void l(p),onClose:i,children:e(t,{label:f(`note.text`),lines:4,dir:`auto`,value:u.value,onInput:({currentTarget:e})=>u.value=e.value})})}
export{m as AfterClose};