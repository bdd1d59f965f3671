import{$r as e,En as t,Et as n,Tt as r,Wt as i,Xn as a,ft as o,ir as s,mt as c,vr as l,vt as u,yt as d}from"./shared.js";import{C as f,k as p}from"./work.js";function m({desk:n,one:s}){let{session:d}=s
,{busy:m,error:g,run:_}=o(e=>e.code===`session_open`?p(`followUp.session_open`):c(e))
,v=e(l())
,y=async()=>{let e={"Idempotency-Key":v.current}
,t=await a(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;n.showAssigned(t.session,d)
}
;return t(`div`,{class:`after-close row`,children:[t(u,{text:g.value}),t(r,{bare:!0,small:!0,icon:i,onClick:()=>s.dialog.value=`note`,children:f(`note.add`)}),!n.only&&!s.facts.value.mergedInto&&t(r,{bare:!0,small:!0,disabled:m.value,onClick:()=>void _(y),children:f(`reopen.silently`)}),s.dialog.value===`note`&&t(h,{one:s,onClose:()=>s.dialog.value=null})]})}
function h({one:e,onClose:r}){let{busy:i,error:a,run:c}=o()
,u=e.draft(`staff`)
,p=async()=>{let t={id:l(),text:u.value.trim()}
;await s(`POST /v1/sessions/{session}/notes`,{path:{session:e.session},body:t}),u.value=``,await e.readLateEvents(),r()
}
;return t(d,{title:f(`note.add`),action:f(`note.add`),disabled:i.value||!u.value.trim(),error:a.value,onSubmit:()=>void c(p),onClose:r,children:t(n,{label:f(`note.text`),lines:4,dir:`auto`,value:u.value,onInput:({currentTarget:e})=>u.value=e.value})})}
export{m as AfterClose};