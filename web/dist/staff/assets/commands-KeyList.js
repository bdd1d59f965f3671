import{Ct as e,Dn as t,Fn as n,Pn as r,Rn as i,Vr as a,jn as o,wn as s,yt as c}from"./shared.js";import{D as l,E as u,O as d,T as f,k as p,w as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(e){return e===`park`||e===`sendAndPark`?o.value?.services.some(i)??!1:e===`sendAndComplete`?r():e===`tag`?t().length>0:e!==`invite`||n()}
function _({onClose:t}){let n=a(null)
,r=a(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:d(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&u(t,i)?``:p(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return s(c,{label:p(`keys.title`),class:`key-list`,onClose:t,children:[s(`h2`,{children:p(`keys.title`)}),s(`dl`,{children:Object.keys(f).filter(g).map(e=>s(`div`,{children:[s(`dt`,{children:p(h[e])}),s(`dd`,{children:m.includes(e)?s(`kbd`,{children:l(e)}):s(`button`,{type:`button`,"aria-label":p(`keys.change`,{command:p(h[e]),key:l(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:s(`kbd`,{children:n.value===e?p(`keys.press`):l(e)})})})]},e))}),s(`p`,{class:`trouble`,role:`alert`,children:r.value}),s(`div`,{class:`row`,children:[s(`span`,{class:`grow small-text soft`,children:p(`keys.how`)}),s(e,{onClick:t,children:p(`keys.close`)})]})]})}
export{_ as KeyList};