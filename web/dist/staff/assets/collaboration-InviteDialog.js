import{D as e,Et as t,Lr as n,Mn as r,Tn as i,Vr as a,bt as o,er as s,ft as c,gr as l,nr as u,x as d,yt as f}from"./shared.js";import{D as p,_ as m,g as h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let b=a(``)
,x=a(``)
,S=a(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=c(h)
,D=v.facts.value
,O=d(b.value,!0,D.unit)
,k=e(m(r.value,D,s.value?.agent??``),b.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:l(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>u(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return i(f,{title:p(`invite.long`),action:p(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[i(t,{label:p(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),i(`fieldset`,{class:`options`,children:[i(`legend`,{class:`unseen`,children:p(`invite.whom`)}),i(`div`,{class:`scrolls`,children:[k.map(e=>i(o,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&i(`p`,{class:`soft`,children:O})]})]}),i(`fieldset`,{class:`options`,children:[i(`legend`,{children:p(`invite.mode`)}),g.map(e=>i(o,{name:`mode`,value:e,checked:S.value===e,detail:p(`invite.${e}Hint`,{name:n(v.name)}),onSelect:()=>S.value=e,children:p(`invite.${e}`)},e))]}),i(t,{label:p(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};