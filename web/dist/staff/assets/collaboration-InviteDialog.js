import{E as e,En as t,Et as n,Kr as r,Pn as i,Tr as a,Xr as o,ar as s,b as c,bt as l,ft as u,rr as d,yt as f}from"./shared.js";import{F as p,I as m,q as h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let b=o(``)
,x=o(``)
,S=o(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=u(p)
,D=v.facts.value
,O=c(b.value,!0,D.unit)
,k=e(m(i.value,D,d.value?.agent??``),b.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:a(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>s(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return t(f,{title:h(`invite.long`),action:h(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[t(n,{label:h(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),t(`fieldset`,{class:`options`,children:[t(`legend`,{class:`unseen`,children:h(`invite.whom`)}),t(`div`,{class:`scrolls`,children:[k.map(e=>t(l,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&t(`p`,{class:`soft`,children:O})]})]}),t(`fieldset`,{class:`options`,children:[t(`legend`,{children:h(`invite.mode`)}),g.map(e=>t(l,{name:`mode`,value:e,checked:S.value===e,detail:h(`invite.${e}Hint`,{name:r(v.name)}),onSelect:()=>S.value=e,children:h(`invite.${e}`)},e))]}),t(n,{label:h(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};