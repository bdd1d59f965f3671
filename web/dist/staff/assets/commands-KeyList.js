import{An as e,En as t,Fn as n,Nn as r,Rn as i,Tt as a,qr as o,xt as s}from"./shared.js";import{G as c,H as l,K as u,U as d,V as f,W as p}from"./work.js";var m={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function h(t){return t===`park`||t===`sendAndPark`?r.value?.services.some(i)??!1:t===`sendAndComplete`?n():t!==`tag`||e().length>0}
function g({onClose:e}){let n=o(null)
,r=o(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:c(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&d(t,i)?``:u(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return t(s,{label:u(`keys.title`),class:`key-list`,onClose:e,children:[t(`h2`,{children:u(`keys.title`)}),t(`dl`,{children:Object.keys(l).filter(h).map(e=>t(`div`,{children:[t(`dt`,{children:u(m[e])}),t(`dd`,{children:f.includes(e)?t(`kbd`,{children:p(e)}):t(`button`,{type:`button`,"aria-label":u(`keys.change`,{command:u(m[e]),key:p(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:t(`kbd`,{children:n.value===e?u(`keys.press`):p(e)})})})]},e))}),t(`p`,{class:`trouble`,role:`alert`,children:r.value}),t(`div`,{class:`row`,children:[t(`span`,{class:`grow small-text soft`,children:u(`keys.how`)}),t(a,{onClick:e,children:u(`keys.close`)})]})]})}
export{g as KeyList};