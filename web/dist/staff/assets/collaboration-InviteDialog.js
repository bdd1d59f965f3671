import{E as e,En as t,Et as n,Nn as r,Ur as i,b as a,bt as o,ft as s,ir as c,nr as l,vr as u,yt as d,zr as f}from"./shared.js";import{k as p,v as m,y as h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let b=i(``)
,x=i(``)
,S=i(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=s(m)
,D=v.facts.value
,O=a(b.value,!0,D.unit)
,k=e(h(r.value,D,l.value?.agent??``),b.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:u(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>c(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return t(d,{title:p(`invite.long`),action:p(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[t(n,{label:p(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),t(`fieldset`,{class:`options`,children:[t(`legend`,{class:`unseen`,children:p(`invite.whom`)}),t(`div`,{class:`scrolls`,children:[k.map(e=>t(o,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&t(`p`,{class:`soft`,children:O})]})]}),t(`fieldset`,{class:`options`,children:[t(`legend`,{children:p(`invite.mode`)}),g.map(e=>t(o,{name:`mode`,value:e,checked:S.value===e,detail:p(`invite.${e}Hint`,{name:f(v.name)}),onSelect:()=>S.value=e,children:p(`invite.${e}`)},e))]}),t(n,{label:p(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};