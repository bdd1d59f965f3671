import{Hn as e,Mr as t,Nr as n,Q as r,X as i,Zn as a,kn as o,ln as s,lt as c,ut as l}from"./shared.js";import{T as u,w as d}from"./channels.js";import"./talk.js";import{D as f}from"./work.js";function p(e){return e.code===`follow_up_resolved`?f(`followUp.gone`):e.code===`session_open`?f(`followUp.session_open`):r(e)}
function m({via:e,obstacle:t}){return f(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function h({desk:r,session:h,reach:g,title:_,problem:v,isReopening:y,onClose:b}){let x=v?p(v):``
,S=t(null)
;n(()=>{y&&S.current?.querySelector(`textarea, select, button`)?.focus()
},[]);
let{busy:C,error:w,run:T}=i(p)
,E=e(r.store,`session.${h}.draft.all`)
,D=t({body:``,key:``})
,O=()=>{E.value=``,r.lists.refresh()
}
,k=e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,n=t.has(`template`)?u(t):{text:E.value.trim()}
;D.current.body!==JSON.stringify(n)&&(D.current={body:JSON.stringify(n),key:a()});
let i={"Idempotency-Key":D.current.key}
;T(async()=>{let e=await o(y?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`,{path:{session:h},header:i,body:n})
;O(),r.showAssigned(e.session,h)
})
}
,A=async()=>{await o(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:h}}),O(),r.chosen.peek()===h&&b()
}
,j=!!g&&g.via!==`none`
;return s(`form`,{ref:S,class:`done follow-up`,onSubmit:k,children:[_&&s(`b`,{children:_}),s(`p`,{role:`status`,children:g?m(g):x}),g?.via===`template`&&s(d,{templates:g.templates}),j&&g.via!==`template`&&s(l,{label:f(`followUp.text`),lines:3,dir:`auto`,required:!0,value:E.value,onInput:({currentTarget:e})=>E.value=e.value}),w.value&&w.value!==x&&s(`p`,{class:`trouble`,role:`alert`,children:w.value}),s(`div`,{class:`row`,children:[j&&s(c,{type:`submit`,primary:!0,disabled:C.value,children:f(`followUp.send`)}),g&&!y&&s(c,{disabled:C.value,onClick:()=>void T(A),children:f(`followUp.dismiss`)}),s(`span`,{class:`grow`}),s(c,{onClick:b,children:f(`followUp.close`)})]})]})}
export{h as Reply};