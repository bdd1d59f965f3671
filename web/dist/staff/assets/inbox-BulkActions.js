import{$r as e,C as t,Cn as n,D as r,En as i,Et as a,Ft as o,Hn as s,N as c,Nn as l,T as u,Tt as d,Un as f,Ur as p,_ as m,b as h,ei as g,ii as _,kn as v,ni as y,qn as b,yt as x,zt as S}from"./shared.js";import{C,S as w,_ as T,a as E,b as D,c as O,i as k,k as A,l as j,n as M,o as N,r as P,s as F}from"./work.js";var I=[1,4,24]
,L=36e5
;function R({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=r.filter(({session:e})=>n.selected.value.includes(e))
;g(()=>{a.length<n.selected.peek().length&&(n.selected.value=a.map(({session:e})=>e))
},[r]);
let o=r.map(({session:e})=>e).filter(n=>w.value===`mine`&&!T(t.value)||!e.isActive(n))
,[s,c]=y(null)
,l=async t=>{c(null),await n.run(s?.entries??a,w.peek()===`all`?N(t):t),e.lists.refresh()
}
;return i(_,{children:[a.length>0&&i(`div`,{class:`list-tools`,children:[i(`div`,{class:`row`,children:[i(`b`,{class:`grow`,children:C(`selected`,{count:a.length})}),i(d,{bare:!0,small:!0,onClick:()=>n.select(o,!0),children:C(`select.all`)}),i(d,{bare:!0,small:!0,icon:S,iconLabel:C(`select.none`),onClick:()=>n.clear()})]}),i(z,{entries:a,isBusy:n.isRunning,onRun:l,onOpen:e=>c({Dialog:e,entries:a})})]}),s&&i(s.Dialog,{entries:s.entries,onRun:l,onClose:()=>c(null)}),i(U,{bulk:n,onChange:()=>e.lists.refresh()})]})}
function z({entries:e,isBusy:t,onRun:n,onOpen:r}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return i(`div`,{class:`row`,role:`group`,"aria-label":C(`actions`),children:[i(d,{small:!0,disabled:!o,onClick:()=>n(O),children:C(`take`)}),i(d,{small:!0,disabled:!o,onClick:()=>r(B),children:C(`assign`)}),v().length>0&&i(d,{small:!0,disabled:!o,onClick:()=>r(V),children:C(`tag`)}),i(d,{small:!0,disabled:!a,onClick:()=>r(H),children:C(`close`)}),e.every(({inbox:e})=>e)&&i(d,{small:!0,disabled:!a,onClick:()=>n(E),children:C(`spam`)})]})}
function B({entries:e,onRun:t,onClose:n}){let o=p(``)
,s=h(o.value)
,c=D(l.value)
,d=r(c,o.value)
,f=l.value?.agents.find(e=>d&&`agent`in d.target&&e.agent===d.target.agent)
,g=e.filter(({inbox:e})=>!e)
,_=g.filter(({status:e})=>e!==`parked`).length
,v=p(0)
,y=f&&_>0?v.value:0
,b=f?m(f):``
;return i(x,{title:C(`assign.title`,{count:e.length}),action:C(`assign`),disabled:!d,onSubmit:()=>d&&t(P(d,y*L)),onClose:n,children:[i(u,{name:`target`,label:A(`transfer.to`),empty:s,choices:c,text:o.value,onText:e=>o.value=e}),f&&_>0&&i(a,{label:C(`assign.how`),value:String(y),choices:[0,...I].map(e=>({value:String(e),label:C(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>v.value=Number(e.value)}),y>0&&i(`p`,{class:`soft`,children:C(`assign.kept`)}),f&&_<g.length&&i(`p`,{class:`soft`,children:C(`assign.hint`)}),i(`p`,{class:`availability`,role:`status`,children:b||g.length>0&&(!f||_>0&&y===0)&&d?.warning})]})}
function V({entries:e,onRun:t,onClose:n}){return i(x,{title:C(`tag.title`,{count:e.length}),action:A(`tags.add`),onSubmit:e=>t(M(String(e.get(`tag`)))),onClose:n,children:i(a,{name:`tag`,label:C(`tag.name`),choices:v().map(e=>({value:e,label:b(e)}))})})}
function H({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>f(e)?.dispositions??[])
,o=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return i(x,{title:C(`close.title`,{count:e.length}),action:C(`close`),onSubmit:e=>t(k(String(e.get(`disposition`)??``))),onClose:n,children:[i(`p`,{children:C(`close.hint`)}),o.length>0&&i(a,{name:`disposition`,label:A(`finish.result`),emptyLabel:C(`close.none`),choices:o.map(e=>({value:e,label:s(e)}))})]})}
function U({bulk:t,onChange:r}){let a=e(null)
,[s,l]=[t.total.value,t.results.value]
,[u,f]=[l.filter(({isDone:e})=>e),l.filter(({isDone:e})=>!e)]
,p=l.find(e=>e.remedy)?.remedy
;return g(()=>{document.activeElement?.matches(`body, .list-tools button`)&&a.current?.focus()
},[l]),s===0?null:i(`section`,{ref:a,class:`bulk-results`,"aria-label":C(`results`),tabIndex:-1,children:[i(`div`,{class:`row`,children:[i(`b`,{class:`grow`,role:`status`,children:t.isRunning?C(`results.running`,{number:l.length+1,total:s}):C(`results.done`,{done:u.length,total:s})}),p&&i(d,{small:!0,disabled:t.isRunning,onClick:()=>{let e=l.filter(e=>e.remedy===p).map(({entry:e})=>e)
;t.run(e,p===`undo`?j:F).then(r)
},children:C(p)}),i(d,{bare:!0,small:!0,icon:S,iconLabel:C(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),i(`ul`,{children:[...f,...u].map(({entry:{session:e,nick:t},isDone:r,text:a})=>i(`li`,{class:r?``:`failed`,children:[i(r?o:n,{}),i(`span`,{children:[i(`bdi`,{children:c(t,e)}),`: `,a]})]},e))})]})}
export{R as BulkBar};