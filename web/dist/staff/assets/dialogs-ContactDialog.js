import{$n as e,Lr as t,Tn as n,Tt as r,ft as i,vt as a,wt as o,xr as s,xt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:o,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=i()
,x=async e=>{await b(()=>f(e,o.contact_id))&&h()
}
;return n(c,{label:m(o),class:`form-dialog contact-dialog`,onClose:h,children:[e.value?n(g,{id:o.contact_id,actions:u,onOpen:d}):n(_,{summary:o,actions:u}),n(`div`,{class:`contact-section`,children:[n(a,{text:y.value}),n(`div`,{class:`row actions`,children:[n(r,{onClick:h,children:s(`form.close`)}),l&&n(r,{disabled:v.value,onClick:()=>void x(l.session),children:n(`span`,{class:`cut`,children:p(`link.named`,{name:t(l.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:r}){return n(d,{contact:u(e),actions:t,onOpen:r})}
function _({summary:e,actions:r}){let i=m(e)
;return n(`section`,{class:`contact-section`,children:[n(`div`,{class:`row who`,children:[n(o,{name:i,class:`big`}),n(`div`,{class:`grow`,children:[n(`h2`,{dir:`auto`,children:i}),n(`p`,{class:`small-text soft`,children:e.names.slice(1).map(t).join(`, `)})]})]}),n(`div`,{class:`contact-actions`,children:r}),n(`dl`,{class:`facts`,children:n(l,{identifiers:e.identifiers})}),n(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};