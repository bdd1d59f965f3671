import{Pn as e,X as t,at as n,ct as r,ln as i,lt as a,nr as o,nt as s,vr as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:r,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=t()
,x=async e=>{await b(()=>f(e,r.contact_id))&&h()
}
;return i(n,{label:m(r),class:`form-dialog contact-dialog`,onClose:h,children:[e.value?i(g,{id:r.contact_id,actions:u,onOpen:d}):i(_,{summary:r,actions:u}),i(`div`,{class:`contact-section`,children:[i(s,{text:y.value}),i(`div`,{class:`row actions`,children:[i(a,{onClick:h,children:o(`form.close`)}),l&&i(a,{disabled:v.value,onClick:()=>void x(l.session),children:i(`span`,{class:`cut`,children:p(`link.named`,{name:c(l.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:n}){return i(d,{contact:u(e),actions:t,onOpen:n})}
function _({summary:e,actions:t}){let n=m(e)
;return i(`section`,{class:`contact-section`,children:[i(`div`,{class:`row who`,children:[i(r,{name:n,class:`big`}),i(`div`,{class:`grow`,children:[i(`h2`,{dir:`auto`,children:n}),i(`p`,{class:`small-text soft`,children:e.names.slice(1).map(c).join(`, `)})]})]}),i(`div`,{class:`contact-actions`,children:t}),i(`dl`,{class:`facts`,children:i(l,{identifiers:e.identifiers})}),i(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};