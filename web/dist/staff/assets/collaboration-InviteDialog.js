import{E as e,En as t,Et as n,Nn as r,Sr as i,Ur as a,b,bt as s,er as c,ft as l,nr as u,qr as d,yt as f}from"./shared.js";import{F as p,K as m,P as h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let o=d(``)
,x=d(``)
,S=d(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=l(h)
,D=v.facts.value
,O=b(o.value,!0,D.unit)
,k=e(p(r.value,D,c.value?.agent??``),o.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(o.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:i(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>u(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return t(f,{title:m(`invite.long`),action:m(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[t(n,{label:m(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>o.value=e.value}),t(`fieldset`,{class:`options`,children:[t(`legend`,{class:`unseen`,children:m(`invite.whom`)}),t(`div`,{class:`scrolls`,children:[k.map(e=>t(s,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&t(`p`,{class:`soft`,children:O})]})]}),t(`fieldset`,{class:`options`,children:[t(`legend`,{children:m(`invite.mode`)}),g.map(e=>t(s,{name:`mode`,value:e,checked:S.value===e,detail:m(`invite.${e}Hint`,{name:a(v.name)}),onSelect:()=>S.value=e,children:m(`invite.${e}`)},e))]}),t(n,{label:m(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};