import{Or as e,Wn as t,fr as n,ft as r,gn as i,gt as a,ht as o,lt as s,rt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:o,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=c()
,x=async e=>{await b(()=>f(e,o.contact_id))&&h()
}
;return i(r,{label:m(o),class:`form-dialog contact-dialog`,onClose:h,children:[t.value?i(g,{id:o.contact_id,actions:u,onOpen:d}):i(_,{summary:o,actions:u}),i(`div`,{class:`contact-section`,children:[i(s,{text:y.value}),i(`div`,{class:`row actions`,children:[i(a,{onClick:h,children:n(`form.close`)}),l&&i(a,{disabled:v.value,onClick:()=>void x(l.session),children:i(`span`,{class:`cut`,children:p(`link.named`,{name:e(l.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:n}){return i(d,{contact:u(e),actions:t,onOpen:n})}
function _({summary:t,actions:n}){let r=m(t)
;return i(`section`,{class:`contact-section`,children:[i(`div`,{class:`row who`,children:[i(o,{name:r,class:`big`}),i(`div`,{class:`grow`,children:[i(`h2`,{dir:`auto`,children:r}),i(`p`,{class:`small-text soft`,children:t.names.slice(1).map(e).join(`, `)})]})]}),i(`div`,{class:`contact-actions`,children:n}),i(`dl`,{class:`facts`,children:i(l,{identifiers:t.identifiers})}),i(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};