import{An as e,En as t,Fn as n,Nn as r,Rn as i,Tt as a,qr as o,xt as s}from"./shared.js";import{B as c,H as l,R as u,U as d,V as f,z as p}from"./work.js";var m={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function h(t){return t===`park`||t===`sendAndPark`?r.value?.services.some(i)??!1:t===`sendAndComplete`?n():t!==`tag`||e().length>0}
function g({onClose:e}){let n=o(null)
,r=o(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:l(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&c(t,i)?``:d(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return t(s,{label:d(`keys.title`),class:`key-list`,onClose:e,children:[t(`h2`,{children:d(`keys.title`)}),t(`dl`,{children:Object.keys(p).filter(h).map(e=>t(`div`,{children:[t(`dt`,{children:d(m[e])}),t(`dd`,{children:u.includes(e)?t(`kbd`,{children:f(e)}):t(`button`,{type:`button`,"aria-label":d(`keys.change`,{command:d(m[e]),key:f(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:t(`kbd`,{children:n.value===e?d(`keys.press`):f(e)})})})]},e))}),t(`p`,{class:`trouble`,role:`alert`,children:r.value}),t(`div`,{class:`row`,children:[t(`span`,{class:`grow small-text soft`,children:d(`keys.how`)}),t(a,{onClick:e,children:d(`keys.close`)})]})]})}
export{g as KeyList};