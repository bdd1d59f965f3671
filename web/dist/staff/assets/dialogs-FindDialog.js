import{En as e,Et as t,bt as n,ft as r,qr as i,yt as a}from"./shared.js";import{i as o,n as s,t as c}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=i(``)
,_=i(``)
,{busy:v,error:y,run:b}=r()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return e(a,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&e(`p`,{class:`soft`,children:d}),e(t,{label:o(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),e(`fieldset`,{class:`options`,hidden:S.length===0,children:[e(`legend`,{class:`unseen`,children:o(`find.results`)}),e(`div`,{class:`scrolls`,children:S.map(t=>e(n,{name:`contact`,value:t.contact_id,checked:t===C,detail:c(t),onSelect:()=>_.value=t.contact_id,children:s(t)},t.contact_id))})]}),e(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&o(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};