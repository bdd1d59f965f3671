import{En as e,Et as t,Jn as n,Sr as r,Tt as i,Wt as a,ft as o,mt as s,nr as c,ri as l,vt as f,yt as d}from"./shared.js";import{u}from"./talk.js";import{B as p,K as m}from"./work.js";function h({desk:t,one:c}){let{session:d}=c
,{busy:h,error:_,run:v}=o(e=>e.code===`session_open`?m(`followUp.session_open`):s(e))
,y=l(r())
,b=async()=>{let e={"Idempotency-Key":y.current}
,r=await n(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;t.showAssigned(r.session,d)
}
;return e(`div`,{class:`after-close row`,children:[e(f,{text:_.value}),e(i,{bare:!0,small:!0,icon:a,onClick:()=>c.dialog.value=`note`,children:p(`note.add`)}),!t.only&&!c.facts.value.mergedInto&&!u(c.model.events.value)&&e(i,{bare:!0,small:!0,disabled:h.value,onClick:()=>void v(b),children:p(`reopen.silently`)}),c.dialog.value===`note`&&e(g,{one:c,onClose:()=>c.dialog.value=null})]})}
function g({one:n,onClose:i}){let{busy:a,error:s,run:l}=o()
,f=n.draft(`staff`)
,u=async()=>{let e={id:r(),text:f.value.trim()}
;await c(`POST /v1/sessions/{session}/notes`,{path:{session:n.session},body:e}),f.value=``,await n.readLateEvents(),i()
}
;return e(d,{title:p(`note.add`),action:p(`note.add`),disabled:a.value||!f.value.trim(),error:s.value,onSubmit:()=>void l(u),onClose:i,children:e(t,{label:p(`note.text`),lines:4,dir:`auto`,value:f.value,onInput:({currentTarget:e})=>f.value=e.value})})}
export{h as AfterClose};