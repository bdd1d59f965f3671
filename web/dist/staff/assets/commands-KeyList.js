import{Bn as e,En as t,In as n,Ln as r,Nn as i,Tt as a,Ur as o,kn as s,xt as c}from"./shared.js";import{D as l,E as u,O as d,T as f,k as p,w as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(t){return t===`park`||t===`sendAndPark`?i.value?.services.some(e)??!1:t===`sendAndComplete`?n():t===`tag`?s().length>0:t!==`invite`||r()}
function _({onClose:e}){let n=o(null)
,r=o(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:d(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&u(t,i)?``:p(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return t(c,{label:p(`keys.title`),class:`key-list`,onClose:e,children:[t(`h2`,{children:p(`keys.title`)}),t(`dl`,{children:Object.keys(f).filter(g).map(e=>t(`div`,{children:[t(`dt`,{children:p(h[e])}),t(`dd`,{children:m.includes(e)?t(`kbd`,{children:l(e)}):t(`button`,{type:`button`,"aria-label":p(`keys.change`,{command:p(h[e]),key:l(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:t(`kbd`,{children:n.value===e?p(`keys.press`):l(e)})})})]},e))}),t(`p`,{class:`trouble`,role:`alert`,children:r.value}),t(`div`,{class:`row`,children:[t(`span`,{class:`grow small-text soft`,children:p(`keys.how`)}),t(a,{onClick:e,children:p(`keys.close`)})]})]})}
export{_ as KeyList};