import{Et as e,Tn as t,Vr as n,bt as r,ft as i,yt as a}from"./shared.js";import{i as o,n as s,t as c}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=n(``)
,_=n(``)
,{busy:v,error:y,run:b}=i()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return t(a,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&t(`p`,{class:`soft`,children:d}),t(e,{label:o(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),t(`fieldset`,{class:`options`,hidden:S.length===0,children:[t(`legend`,{class:`unseen`,children:o(`find.results`)}),t(`div`,{class:`scrolls`,children:S.map(e=>t(r,{name:`contact`,value:e.contact_id,checked:e===C,detail:c(e),onSelect:()=>_.value=e.contact_id,children:s(e)},e.contact_id))})]}),t(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&o(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};