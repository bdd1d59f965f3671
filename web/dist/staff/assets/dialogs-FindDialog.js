import{En as e,Et as c,bt as s,ft as r,qr as o,yt as a}from"./shared.js";import{i,n,t}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=o(``)
,_=o(``)
,{busy:v,error:y,run:b}=r()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return e(a,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&e(`p`,{class:`soft`,children:d}),e(c,{label:i(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),e(`fieldset`,{class:`options`,hidden:S.length===0,children:[e(`legend`,{class:`unseen`,children:i(`find.results`)}),e(`div`,{class:`scrolls`,children:S.map(c=>e(s,{name:`contact`,value:c.contact_id,checked:c===C,detail:t(c),onSelect:()=>_.value=c.contact_id,children:n(c)},c.contact_id))})]}),e(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&i(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};