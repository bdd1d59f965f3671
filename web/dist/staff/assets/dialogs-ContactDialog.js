import{$n as e,Dr as t,En as f,Tt as r,Ur as p,ft as l,vt as o,wt as s,xt as c}from"./shared.js";import{a,d,n,u}from"./contacts.js";import{i,n as m}from"./labels.js";function h({summary:s,conversation:a,actions:d,onOpen:n,onClose:h}){let{busy:v,error:y,run:b}=l()
,x=async e=>{await b(()=>u(e,s.contact_id))&&h()
}
;return f(c,{label:m(s),class:`form-dialog contact-dialog`,onClose:h,children:[e.value?f(g,{id:s.contact_id,actions:d,onOpen:n}):f(_,{summary:s,actions:d}),f(`div`,{class:`contact-section`,children:[f(o,{text:y.value}),f(`div`,{class:`row actions`,children:[f(r,{onClick:h,children:t(`form.close`)}),a&&f(r,{disabled:v.value,onClick:()=>void x(a.session),children:f(`span`,{class:`cut`,children:i(`link.named`,{name:p(a.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:r}){return f(n,{contact:d(e),actions:t,onOpen:r})}
function _({summary:e,actions:t}){let r=m(e)
;return f(`section`,{class:`contact-section`,children:[f(`div`,{class:`row who`,children:[f(s,{name:r,class:`big`}),f(`div`,{class:`grow`,children:[f(`h2`,{dir:`auto`,children:r}),f(`p`,{class:`small-text soft`,children:e.names.slice(1).map(p).join(`, `)})]})]}),f(`div`,{class:`contact-actions`,children:t}),f(`dl`,{class:`facts`,children:f(a,{identifiers:e.identifiers})}),f(`p`,{class:`small-text soft`,children:i(`summaryOnly`)})]})}
export{h as ContactDialog};