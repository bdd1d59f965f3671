import{$n as e,Dr as t,En as n,Tt as r,Ur as i,ft as a,vt as o,wt as s,xt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:s,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=a()
,x=async e=>{await b(()=>f(e,s.contact_id))&&h()
}
;return n(c,{label:m(s),class:`form-dialog contact-dialog`,onClose:h,children:[e.value?n(g,{id:s.contact_id,actions:u,onOpen:d}):n(_,{summary:s,actions:u}),n(`div`,{class:`contact-section`,children:[n(o,{text:y.value}),n(`div`,{class:`row actions`,children:[n(r,{onClick:h,children:t(`form.close`)}),l&&n(r,{disabled:v.value,onClick:()=>void x(l.session),children:n(`span`,{class:`cut`,children:p(`link.named`,{name:i(l.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:r}){return n(d,{contact:u(e),actions:t,onOpen:r})}
function _({summary:e,actions:t}){let r=m(e)
;return n(`section`,{class:`contact-section`,children:[n(`div`,{class:`row who`,children:[n(s,{name:r,class:`big`}),n(`div`,{class:`grow`,children:[n(`h2`,{dir:`auto`,children:r}),n(`p`,{class:`small-text soft`,children:e.names.slice(1).map(i).join(`, `)})]})]}),n(`div`,{class:`contact-actions`,children:t}),n(`dl`,{class:`facts`,children:n(l,{identifiers:e.identifiers})}),n(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};