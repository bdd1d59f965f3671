import{A as e,An as t,Bn as n,C as r,Cn as i,D as a,En as o,Et as s,Ft as c,Gn as l,Nn as u,T as d,Tt as f,Vn as p,_ as m,b as h,ci as g,ii as _,oi as v,qr as y,ri as b,yt as x,zt as S}from"./shared.js";import{B as C,I as w,K as T,N as E,a as D,c as O,i as k,o as A,r as j,s as M,z as N}from"./work.js";var P=[1,4,24]
,F=100
,I=36e5
;function L({desk:e}){let{bulk:t}=e
,{value:n}=e.lists.listed
,i=new Set(t.selected.value)
,a=n.filter(({session:e})=>i.has(e))
;_(()=>{a.length<t.selected.peek().length&&(t.selected.value=a.map(({session:e})=>e))
},[n]);
let s=y(!1)
,c=async()=>{s.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let n=N.value===`mine`&&!E(r.value)
,i=e.lists.listed.value.map(({session:e})=>e).filter(t=>n||!e.isActive(t))
;t.selected.value.length>0&&t.select(i,!0),s.value=!1
}
,[l,u]=v(null)
,d=async n=>{u(null),await t.run(l?.entries??a,N.peek()===`all`?M(n):n),e.lists.refresh()
}
;return o(g,{children:[a.length>0&&o(`div`,{class:`list-tools`,children:[o(`div`,{class:`row`,children:[o(`b`,{class:`grow`,children:C(`selected`,{count:a.length})}),o(f,{bare:!0,small:!0,onClick:c,children:C(`select.all`)}),o(f,{bare:!0,small:!0,icon:S,iconLabel:C(`select.none`),onClick:()=>t.clear()})]}),o(R,{entries:a,isBusy:t.isRunning||s.value,onRun:d,onOpen:e=>u({Dialog:e,entries:a})})]}),l&&o(l.Dialog,{entries:l.entries,onRun:d,onClose:()=>u(null)}),o(H,{bulk:t,onChange:()=>e.lists.refresh()})]})}
function R({entries:e,isBusy:n,onRun:r,onOpen:i}){let a=!n&&e.some(({status:e})=>e!==`closed`)
,s=!n&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return o(`div`,{class:`row`,role:`group`,"aria-label":C(`actions`),children:[o(f,{small:!0,disabled:!s,onClick:()=>r(O),children:C(`take`)}),o(f,{small:!0,disabled:!s,onClick:()=>i(z),children:C(`assign`)}),t().length>0&&o(f,{small:!0,disabled:!s,onClick:()=>i(B),children:C(`tag`)}),o(f,{small:!0,disabled:!a,onClick:()=>i(V),children:C(`close`)}),e.every(({inbox:e})=>e)&&o(f,{small:!0,disabled:!a,onClick:()=>r(A),children:C(`spam`)})]})}
function z({entries:e,onRun:t,onClose:n}){let r=y(``)
,i=h(r.value)
,c=w(u.value)
,l=a(c,r.value)
,f=u.value?.agents.find(e=>l&&`agent`in l.target&&e.agent===l.target.agent)
,p=e.filter(({inbox:e})=>!e)
,g=p.filter(({status:e})=>e!==`parked`).length
,_=y(0)
,v=f&&g>0?_.value:0
,b=f?m(f):``
;return o(x,{title:C(`assign.title`,{count:e.length}),action:C(`assign`),disabled:!l,onSubmit:()=>l&&t(k(l,v*I)),onClose:n,children:[o(d,{name:`target`,label:T(`transfer.to`),empty:i,choices:c,text:r.value,onText:e=>r.value=e}),f&&g>0&&o(s,{label:C(`assign.how`),value:String(v),choices:[0,...P].map(e=>({value:String(e),label:C(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>_.value=Number(e.value)}),v>0&&o(`p`,{class:`soft`,children:C(`assign.kept`)}),f&&g<p.length&&o(`p`,{class:`soft`,children:C(`assign.hint`)}),o(`p`,{class:`availability`,role:`status`,children:b||p.length>0&&(!f||g>0&&v===0)&&l?.warning})]})}
function B({entries:e,onRun:n,onClose:r}){return o(x,{title:C(`tag.title`,{count:e.length}),action:T(`tags.add`),onSubmit:e=>n(j(String(e.get(`tag`)))),onClose:r,children:o(s,{name:`tag`,label:C(`tag.name`),choices:t().map(e=>({value:e,label:l(e)}))})})}
function V({entries:e,onRun:t,onClose:r}){let i=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>p(e)?.dispositions??[])
,a=[...new Set(i.flat())].filter(e=>i.every(t=>t.length===0||t.includes(e)))
;return o(x,{title:C(`close.title`,{count:e.length}),action:C(`close`),onSubmit:e=>t(D(String(e.get(`disposition`)??``))),onClose:r,children:[o(`p`,{children:C(`close.hint`)}),a.length>0&&o(s,{name:`disposition`,label:T(`finish.result`),emptyLabel:C(`close.none`),choices:a.map(e=>({value:e,label:n(e)}))})]})}
function H({bulk:t,onChange:n}){let r=b(null)
,[a,s]=[t.total.value,t.results.value]
,[l,u]=[s.filter(({isDone:e})=>e),s.filter(({isDone:e})=>!e)]
;return _(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[s]),a===0?null:o(`section`,{ref:r,class:`bulk-results`,"aria-label":C(`results`),tabIndex:-1,children:[o(`div`,{class:`row`,children:[o(`b`,{class:`grow`,role:`status`,children:t.isRunning?C(`results.running`,{number:s.length+1,total:a}):C(`results.done`,{done:l.length,total:a})}),s.some(({isUndoable:e})=>e)&&o(f,{small:!0,onClick:()=>t.undo().then(n),children:C(`undo`)}),o(f,{bare:!0,small:!0,icon:S,iconLabel:C(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),o(`ul`,{children:[...u,...l.slice(0,F)].map(({entry:{session:t,nick:n},isDone:r,text:a})=>o(`li`,{class:r?``:`failed`,children:[o(r?c:i,{}),o(`span`,{children:[o(`bdi`,{children:e(n,t)}),`: `,a]})]},t))})]})}
export{L as BulkBar};