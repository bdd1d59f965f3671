import{Sr as e,_n as t,at as n,dn as r,gn as i,hn as a,ln as o,lt as s,yn as c}from"./shared.js";import{C as l,D as u,E as d,S as f,T as p,w as m}from"./work.js";var h={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function g(e){return e===`park`||e===`sendAndPark`?a.value?.services.some(c)??!1:e===`sendAndComplete`?i():e===`tag`?r().length>0:e!==`invite`||t()}
function _({onClose:t}){let r=e(null)
,i=e(``)
,a=(e,t)=>{if(r.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let n=e.key===`Escape`?null:d(e)
,a=n===null||/^(Ctrl|Alt) |^F\d+$/.test(n)
;i.value=a&&m(t,n)?``:u(a?`keys.taken`:`keys.bare`,{key:n??``}),r.value=null
}
;return o(n,{label:u(`keys.title`),class:`key-list`,onClose:t,children:[o(`h2`,{children:u(`keys.title`)}),o(`dl`,{children:Object.keys(l).filter(g).map(e=>o(`div`,{children:[o(`dt`,{children:u(h[e])}),o(`dd`,{children:f.includes(e)?o(`kbd`,{children:p(e)}):o(`button`,{type:`button`,"aria-label":u(`keys.change`,{command:u(h[e]),key:p(e)}),onClick:()=>r.value=e,onKeyDown:t=>a(t,e),onBlur:()=>r.value=null,children:o(`kbd`,{children:r.value===e?u(`keys.press`):p(e)})})})]},e))}),o(`p`,{class:`trouble`,role:`alert`,children:i.value}),o(`div`,{class:`row`,children:[o(`span`,{class:`grow small-text soft`,children:u(`keys.how`)}),o(s,{onClick:t,children:u(`keys.close`)})]})]})}
export{_ as KeyList};