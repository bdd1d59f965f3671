import{Cn as e,En as t,Mr as n,Tn as r,ft as i,gn as a,gt as o,kn as s,yn as c}from"./shared.js";import{C as l,E as u,S as d,T as f,w as p,x as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(n){return n===`park`||n===`sendAndPark`?e.value?.services.some(s)??!1:n===`sendAndComplete`?r():n===`tag`?c().length>0:n!==`invite`||t()}
function _({onClose:e}){let t=n(null)
,r=n(``)
,s=(e,n)=>{if(t.value!==n||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:f(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&l(n,i)?``:u(a?`keys.taken`:`keys.bare`,{key:i??``}),t.value=null
}
;return a(i,{label:u(`keys.title`),class:`key-list`,onClose:e,children:[a(`h2`,{children:u(`keys.title`)}),a(`dl`,{children:Object.keys(d).filter(g).map(e=>a(`div`,{children:[a(`dt`,{children:u(h[e])}),a(`dd`,{children:m.includes(e)?a(`kbd`,{children:p(e)}):a(`button`,{type:`button`,"aria-label":u(`keys.change`,{command:u(h[e]),key:p(e)}),onClick:()=>t.value=e,onKeyDown:t=>s(t,e),onBlur:()=>t.value=null,children:a(`kbd`,{children:t.value===e?u(`keys.press`):p(e)})})})]},e))}),a(`p`,{class:`trouble`,role:`alert`,children:r.value}),a(`div`,{class:`row`,children:[a(`span`,{class:`grow small-text soft`,children:u(`keys.how`)}),a(o,{onClick:e,children:u(`keys.close`)})]})]})}
export{_ as KeyList};