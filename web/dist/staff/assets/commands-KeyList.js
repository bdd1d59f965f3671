import{An as e,En as t,Ln as n,Pn as r,Rn as i,Tt as a,Vn as o,Xr as s,xt as c}from"./shared.js";import{G as l,H as u,K as d,U as f,W as p,q as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(t){return t===`park`||t===`sendAndPark`?r.value?.services.some(o)??!1:t===`sendAndComplete`?n():t===`tag`?e().length>0:t!==`invite`||i()}
function _({onClose:e}){let n=s(null)
,r=s(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:d(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&p(t,i)?``:m(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return t(c,{label:m(`keys.title`),class:`key-list`,onClose:e,children:[t(`h2`,{children:m(`keys.title`)}),t(`dl`,{children:Object.keys(f).filter(g).map(e=>t(`div`,{children:[t(`dt`,{children:m(h[e])}),t(`dd`,{children:u.includes(e)?t(`kbd`,{children:l(e)}):t(`button`,{type:`button`,"aria-label":m(`keys.change`,{command:m(h[e]),key:l(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:t(`kbd`,{children:n.value===e?m(`keys.press`):l(e)})})})]},e))}),t(`p`,{class:`trouble`,role:`alert`,children:r.value}),t(`div`,{class:`row`,children:[t(`span`,{class:`grow small-text soft`,children:m(`keys.how`)}),t(a,{onClick:e,children:m(`keys.close`)})]})]})}
export{_ as KeyList};