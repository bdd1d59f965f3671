import{En as e,Et as t,Tt as n,Wt as r,Xn as i,ai as a,ft as o,ir as s,mt as c,vt as l,wr as u,yt as d}from"./shared.js";import{V as f,q as p}from"./work.js";function m({desk:t,one:s}){let{session:d}=s
,{busy:m,error:g,run:_}=o(e=>e.code===`session_open`?p(`followUp.session_open`):c(e))
,v=a(u())
,y=async()=>{let e={"Idempotency-Key":v.current}
,n=await i(`POST /v1/records/{session}/reopen`,{path:{session:d},header:e,body:{}})
;t.showAssigned(n.session,d)
}
;return e(`div`,{class:`after-close row`,children:[e(l,{text:g.value}),e(n,{bare:!0,small:!0,icon:r,onClick:()=>s.dialog.value=`note`,children:f(`note.add`)}),!t.only&&!s.facts.value.mergedInto&&e(n,{bare:!0,small:!0,disabled:m.value,onClick:()=>void _(y),children:f(`reopen.silently`)}),s.dialog.value===`note`&&e(h,{one:s,onClose:()=>s.dialog.value=null})]})}
function h({one:n,onClose:r}){let{busy:i,error:a,run:c}=o()
,l=n.draft(`staff`)
,p=async()=>{let e={id:u(),text:l.value.trim()}
;await s(`POST /v1/sessions/{session}/notes`,{path:{session:n.session},body:e}),l.value=``,await n.readLateEvents(),r()
}
;return e(d,{title:f(`note.add`),action:f(`note.add`),disabled:i.value||!l.value.trim(),error:a.value,onSubmit:()=>void c(p),onClose:r,children:e(t,{label:f(`note.text`),lines:4,dir:`auto`,value:l.value,onInput:({currentTarget:e})=>l.value=e.value})})}
export{m as AfterClose};