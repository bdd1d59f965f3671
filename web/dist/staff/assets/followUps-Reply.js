import{Hr as e,Qn as t,Ur as n,_t as r,at as i,gn as a,gt as o,rt as s,sr as c,zn as l}from"./shared.js";import{T as u,w as d}from"./channels.js";import"./talk.js";import{E as f}from"./work.js";function p(e){return e.code===`follow_up_resolved`?f(`followUp.gone`):e.code===`session_open`?f(`followUp.session_open`):i(e)}
function m({via:e,obstacle:t}){return f(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function h({desk:i,session:h,reach:g,title:_,problem:v,isReopening:y,onClose:b}){let x=v?p(v):``
,S=e(null)
;n(()=>{y&&S.current?.querySelector(`textarea, select, button`)?.focus()
},[]);
let{busy:C,error:w,run:T}=s(p)
,E=t(i.store,`session.${h}.draft.all`)
,D=e({body:``,key:``})
,O=()=>{E.value=``,i.lists.refresh()
}
,k=e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,n=t.has(`template`)?u(t):{text:E.value.trim()}
;D.current.body!==JSON.stringify(n)&&(D.current={body:JSON.stringify(n),key:c()});
let r={"Idempotency-Key":D.current.key}
;T(async()=>{let e=await l(y?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`,{path:{session:h},header:r,body:n})
;O(),i.showAssigned(e.session,h)
})
}
,A=async()=>{await l(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:h}}),O(),i.chosen.peek()===h&&b()
}
,j=!!g&&g.via!==`none`
;return a(`form`,{ref:S,class:`done follow-up`,onSubmit:k,children:[_&&a(`b`,{children:_}),a(`p`,{role:`status`,children:g?m(g):x}),g?.via===`template`&&a(d,{templates:g.templates}),j&&g.via!==`template`&&a(r,{label:f(`followUp.text`),lines:3,dir:`auto`,required:!0,value:E.value,onInput:({currentTarget:e})=>E.value=e.value}),w.value&&w.value!==x&&a(`p`,{class:`trouble`,role:`alert`,children:w.value}),a(`div`,{class:`row`,children:[j&&a(o,{type:`submit`,primary:!0,disabled:C.value,children:f(`followUp.send`)}),g&&!y&&a(o,{disabled:C.value,onClick:()=>void T(A),children:f(`followUp.dismiss`)}),a(`span`,{class:`grow`}),a(o,{onClick:b,children:f(`followUp.close`)})]})]})}
export{h as Reply};