import{$r as e,En as t,Et as n,Tt as r,Xn as i,ei as a,ft as o,lr as s,mt as c,vr as l}from"./shared.js";import{E as u,T as d}from"./channels.js";import"./talk.js";import{k as f}from"./work.js";function p(e){return e.code===`follow_up_resolved`?f(`followUp.gone`):e.code===`session_open`?f(`followUp.session_open`):c(e)}
function m({via:e,obstacle:t}){return f(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function h({desk:c,session:h,reach:g,title:_,problem:v,isReopening:y,onClose:b}){let x=v?p(v):``
,S=e(null)
;a(()=>{y&&S.current?.querySelector(`textarea, select, button`)?.focus()
},[]);
let{busy:C,error:w,run:T}=o(p)
,E=s(c.store,`session.${h}.draft.all`)
,D=e({body:``,key:``})
,O=()=>{E.value=``,c.lists.refresh()
}
,k=e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,n=t.has(`template`)?u(t):{text:E.value.trim()}
;D.current.body!==JSON.stringify(n)&&(D.current={body:JSON.stringify(n),key:l()});
let r={"Idempotency-Key":D.current.key}
;T(async()=>{let e=await i(y?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`,{path:{session:h},header:r,body:n})
;O(),c.showAssigned(e.session,h)
})
}
,A=async()=>{await i(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:h}}),O(),c.chosen.peek()===h&&b()
}
,j=!!g&&g.via!==`none`
;return t(`form`,{ref:S,class:`done follow-up`,onSubmit:k,children:[_&&t(`b`,{children:_}),t(`p`,{role:`status`,children:g?m(g):x}),g?.via===`template`&&t(d,{templates:g.templates}),j&&g.via!==`template`&&t(n,{label:f(`followUp.text`),lines:3,dir:`auto`,required:!0,value:E.value,onInput:({currentTarget:e})=>E.value=e.value}),w.value&&w.value!==x&&t(`p`,{class:`trouble`,role:`alert`,children:w.value}),t(`div`,{class:`row`,children:[j&&t(r,{type:`submit`,primary:!0,disabled:C.value,children:f(`followUp.send`)}),g&&!y&&t(r,{disabled:C.value,onClick:()=>void T(A),children:f(`followUp.dismiss`)}),t(`span`,{class:`grow`}),t(r,{onClick:b,children:f(`followUp.close`)})]})]})}
export{h as Reply};