import{$n as e,Ct as t,Lr as n,St as r,gt as i,ut as a,wn as o,xr as s,yt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:r,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=a()
,x=async e=>{await b(()=>f(e,r.contact_id))&&h()
}
;return o(c,{label:m(r),class:`form-dialog contact-dialog`,onClose:h,children:[e.value?o(g,{id:r.contact_id,actions:u,onOpen:d}):o(_,{summary:r,actions:u}),o(`div`,{class:`contact-section`,children:[o(i,{text:y.value}),o(`div`,{class:`row actions`,children:[o(t,{onClick:h,children:s(`form.close`)}),l&&o(t,{disabled:v.value,onClick:()=>void x(l.session),children:o(`span`,{class:`cut`,children:p(`link.named`,{name:n(l.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:n}){return o(d,{contact:u(e),actions:t,onOpen:n})}
function _({summary:e,actions:t}){let i=m(e)
;return o(`section`,{class:`contact-section`,children:[o(`div`,{class:`row who`,children:[o(r,{name:i,class:`big`}),o(`div`,{class:`grow`,children:[o(`h2`,{dir:`auto`,children:i}),o(`p`,{class:`small-text soft`,children:e.names.slice(1).map(n).join(`, `)})]})]}),o(`div`,{class:`contact-actions`,children:t}),o(`dl`,{class:`facts`,children:o(l,{identifiers:e.identifiers})}),o(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};