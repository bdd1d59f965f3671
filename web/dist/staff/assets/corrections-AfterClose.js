import{Lt as e,Vn as t,Xn as n,Xr as r,dt as i,ft as a,hr as o,it as s,ot as c,vt as l,yn as u,yt as d}from"./shared.js";import{p}from"./talk.js";import{W as f,Z as m}from"./work.js";function h({desk:n,conversation:a}){let{session:d}=a
,{busy:h,error:_,run:v}=s(e=>e.code===`session_open`?m(`followUp.session_open`):c(e))
,y=r(o())
,b=async()=>{let e={"Idempotency-Key":y.current}
,r=await t(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;n.showAssigned(r.session,d)
}
;return u(`div`,{class:`after-close row`,children:[u(i,{text:_.value}),u(l,{bare:!0,small:!0,icon:e,onClick:()=>a.dialog.value=`note`,children:f(`note.add`)}),!n.onlySession&&!a.facts.value.mergedInto&&!p(a.model.events.value)&&u(l,{bare:!0,small:!0,disabled:h.value,onClick:()=>void v(b),children:f(`reopen.silently`)}),a.dialog.value===`note`&&u(g,{conversation:a,onClose:()=>a.dialog.value=null})]})}
function g({conversation:e,onClose:t}){let{busy:r,error:i,run:c}=s()
,l=e.draft(`staff`)
,p=async()=>{let r={id:o(),text:l.value.trim()}
;await n(`POST /v1/sessions/{session}/notes`,{path:{session:e.session},body:r}),l.value=``,await e.readLateEvents(),t()
}
;return u(a,{title:f(`note.add`),action:f(`note.add`),disabled:r.value||!l.value.trim(),error:i.value,onSubmit:()=>void c(p),onClose:t,children:u(d,{label:f(`note.text`),lines:4,dir:`auto`,value:l.value,onInput:({currentTarget:e})=>l.value=e.value})})}
export{h as AfterClose};