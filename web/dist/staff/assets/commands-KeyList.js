import{Fn as e,Mn as t,On as n,Pn as r,Rn as i,Tn as a,Tt as o,Vr as s,xt as c}from"./shared.js";import{C as l,D as u,E as d,S as f,T as p,w as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(a){return a===`park`||a===`sendAndPark`?t.value?.services.some(i)??!1:a===`sendAndComplete`?r():a===`tag`?n().length>0:a!==`invite`||e()}
function _({onClose:e}){let t=s(null)
,n=s(``)
,r=(e,r)=>{if(t.value!==r||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:d(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;n.value=a&&m(r,i)?``:u(a?`keys.taken`:`keys.bare`,{key:i??``}),t.value=null
}
;return a(c,{label:u(`keys.title`),class:`key-list`,onClose:e,children:[a(`h2`,{children:u(`keys.title`)}),a(`dl`,{children:Object.keys(l).filter(g).map(e=>a(`div`,{children:[a(`dt`,{children:u(h[e])}),a(`dd`,{children:f.includes(e)?a(`kbd`,{children:p(e)}):a(`button`,{type:`button`,"aria-label":u(`keys.change`,{command:u(h[e]),key:p(e)}),onClick:()=>t.value=e,onKeyDown:t=>r(t,e),onBlur:()=>t.value=null,children:a(`kbd`,{children:t.value===e?u(`keys.press`):p(e)})})})]},e))}),a(`p`,{class:`trouble`,role:`alert`,children:n.value}),a(`div`,{class:`row`,children:[a(`span`,{class:`grow small-text soft`,children:u(`keys.how`)}),a(o,{onClick:e,children:u(`keys.close`)})]})]})}
export{_ as KeyList};